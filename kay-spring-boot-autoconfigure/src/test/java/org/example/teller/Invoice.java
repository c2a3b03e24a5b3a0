package org.example.teller;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;

@Entity
class Invoice {

    static class Remarks implements AttributeConverter<StringBuilder, String> {

        @Override
        public String convertToDatabaseColumn(StringBuilder remark) { return remark.toString(); }

        @Override
        public StringBuilder convertToEntityAttribute(String text) { return new StringBuilder(text); }
    }

    @Id UUID id = UUID.randomUUID();
    @Version int version;
    long cents;
    @Convert(converter = Remarks.class) StringBuilder remark = new StringBuilder("has no equals");
    @ManyToOne(fetch = FetchType.LAZY) Invoice correction;
    @OneToMany(cascade = CascadeType.ALL) @JoinColumn(name = "whole") List<Invoice> parts = new ArrayList<>();
    @ElementCollection List<String> lines = new ArrayList<>(List.of("pear"));
}
