package com.example.shop;

import org.springframework.data.domain.*;

import io.kay.Id;
import io.kay.repository.KayRepository;

interface Orders extends KayRepository<Order, Id<Order>> {

    Window<Order.Summary> findTop10ByCustomerOrderByPlacedDesc(String customer, ScrollPosition position);
}
