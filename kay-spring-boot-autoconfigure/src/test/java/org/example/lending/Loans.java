package org.example.lending;

import java.util.List;

import io.kay.repository.KayRepository;

interface Loans extends KayRepository<Library.Loan, String> {

    record Code(String code) {}

    long countByMember(int member);

    List<Code> findByMember(int member);
}
