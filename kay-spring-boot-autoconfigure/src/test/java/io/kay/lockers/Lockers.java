package io.kay.lockers;

import io.kay.repository.KayRepository;

interface Lockers extends KayRepository<Locker, Integer> {}
