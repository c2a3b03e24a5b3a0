package com.example.hidden;

import java.util.List;

import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;

import io.kay.Id;
import io.kay.repository.KayRepository;

/** The application's own queries. */
public interface Safes extends KayRepository<Safe, String> {

    record Noted(String note) {}

    List<Noted> findByWeight(int weight);

    Window<Id<Safe>> findAll(ScrollPosition position, Sort sort);

    Window<Id<Safe>> findAllByOrderByNote(ScrollPosition position);

}
