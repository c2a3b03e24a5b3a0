package com.example;

import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Component
public class Model {

    public Stream<String> words(String prompt) {
        return Stream.of(("You said: " + prompt).split(" ")).peek(_ -> LockSupport.parkNanos(200_000_000));
    }
}
