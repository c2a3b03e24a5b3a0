package io.kay.spring.boot.actuate.endpoint;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.internal.inspect.MemoryView;

/** The memory of one process outside the heap. It is full if new work finds no room. */
record MemoryDescriptor(long usedBytes, long limitBytes, boolean full) implements OperationResponseBody {

    static MemoryDescriptor of(MemoryView memory) {
        return new MemoryDescriptor(memory.usedBytes(), memory.limitBytes(), memory.full());
    }
}
