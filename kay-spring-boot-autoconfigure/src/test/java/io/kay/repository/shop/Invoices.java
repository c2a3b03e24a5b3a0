package io.kay.repository.shop;

import org.springframework.data.annotation.Id;
import org.springframework.data.repository.CrudRepository;

/** Its entity has no {@code @Table}, so Spring Data's strict mode would drop it. */
interface Invoices extends CrudRepository<Invoices.Invoice, Long> {

    record Invoice(@Id long number) {}
}
