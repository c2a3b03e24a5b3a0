package org.example.teller;

import java.util.UUID;

import io.kay.repository.KayRepository;

interface Accounts extends KayRepository<Account, UUID> {

    long countByBalance(long balance);

    default boolean hasDebtors() { return countByBalance(-1) > 0; }
}
