package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.internal.guard.Heap;

class HeapTest {

    record Wide(long first, double second) {}

    record Narrow(int first, byte second) {}

    @Test
    void anElementCountsWithItsWidth() {
        long empty = Heap.sizeOf(new byte[0]);

        assertThat(Heap.sizeOf(new long[100]) - empty).isEqualTo(800);
        assertThat(Heap.sizeOf(new double[100]) - empty).isEqualTo(800);
        assertThat(Heap.sizeOf(new int[100]) - empty).isEqualTo(400);
        assertThat(Heap.sizeOf(new char[100]) - empty).isEqualTo(200);
        assertThat(Heap.sizeOf(new boolean[100]) - empty).isEqualTo(100);
        assertThat(Heap.sizeOf("€".repeat(100)) - Heap.sizeOf("é".repeat(100))).isEqualTo(100);
    }

    @Test
    void aFieldCountsWithItsWidthAlsoInAClassOfTheJdk() {
        long header = Heap.sizeOf(new Object());

        assertThat(Heap.sizeOf(new Wide(1, 2)) - header).isEqualTo(16);
        assertThat(Heap.sizeOf(new Narrow(1, (byte) 2)) - header).isEqualTo(5);
        assertThat(Heap.sizeOf(new UUID(1, 2)) - header).isEqualTo(16);
    }
}
