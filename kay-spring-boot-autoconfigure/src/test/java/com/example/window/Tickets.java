package com.example.window;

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

    Window<Numbered> findTop3ByOwnerOrderByRankDesc(String owner, ScrollPosition position);

    Window<Id<Ticket>> findAll(ScrollPosition position, Sort sort, Limit limit);

    Window<Numbered> findByOwner(String owner, Pageable pageable);

    Window<Row<Ticket>> findByOwner(String owner, ScrollPosition position, Pageable pageable);

    Mono<Window<Numbered>> findTop3ByOrderByRank(ScrollPosition position);

    <R> Window<R> findByOrderByRank(ScrollPosition position, Class<R> projection);
}
