package com.example.shop;

import java.util.Optional;

import io.kay.repository.KayRepository;

interface Customers extends KayRepository<Customer, String> {

    Optional<Customer.Profile> findByEmail(String email);
}
