package io.kay.repository.visits;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;

import io.kay.repository.KayRepository;

interface Visits extends KayRepository<Visit, String> {

    record Named(String name) {}

    record Seen(String name, Instant seen) {}

    List<Named> findAllById(Iterable<String> names);

    long countByIdIn(Set<String> names);

    List<Named> findByDue(@Nullable Instant due);

    List<Named> findByDueNot(@Nullable Instant due);

    List<Named> findByNameBetweenAndDue(@Nullable Sort sort, String from, @Nullable String to, @Nullable Instant due);

    List<Named> findByDueNotIn(List<Instant> dues);

    long countByNameContaining(@Nullable String part);

    long countByNameLike(String pattern);

    long countByAddress_City(String city);

    long countByAddressCity(String city);

    CompletableFuture<Window<Seen>> findTop3By(ScrollPosition position, Sort sort);
}
