package com.example.window;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import reactor.core.publisher.Mono;

import io.kay.Id;
import io.kay.query.Row;
import io.kay.repository.KayRepository;

interface Tickets extends KayRepository<Ticket, Id<Ticket>> {

    record Numbered(int number) {}

    record Ranked(int number, long rank) {}

    record Whole(Id<Ticket> id, int number, long rank, Ticket.State state, Ticket.Details details, List<String> tags,
            Optional<Instant> due) {}

    Window<Ranked> findTop3ByOwnerOrderByRankDesc(String owner, ScrollPosition position);

    <R> Window<R> findTop1By(ScrollPosition position, Sort sort, Class<R> projection);

    Window<Id<Ticket>> findAll(ScrollPosition position, Sort sort, Limit limit);

    Window<Numbered> findByOwner(String owner, Pageable pageable);

    Window<Row<Ticket>> findByOwner(String owner, ScrollPosition position, Pageable pageable);

    Mono<Window<Numbered>> findTop3ByOrderByRank(ScrollPosition position);

    <R> Window<R> findByOrderByRank(ScrollPosition position, Class<R> projection);
}
