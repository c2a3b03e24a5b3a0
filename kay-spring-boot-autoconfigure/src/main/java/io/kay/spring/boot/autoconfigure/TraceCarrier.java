package io.kay.spring.boot.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a context that travels to other machines: a line for each component, the maps URL-encoded.
 *
 * @param depth how many handlers and continuations have led to it
 * @param headers what the tracer would put into an HTTP request
 * @param mdc the entries of the MDC
 */
record TraceCarrier(int depth, Map<String, String> headers, Map<String, String> mdc) {

    String encode() {
        return depth + "\n" + line(headers) + "\n" + line(mdc);
    }

    static TraceCarrier decode(String text) {
        String[] lines = text.split("\n", -1);
        return new TraceCarrier(Integer.parseInt(lines[0]), map(lines[1]), map(lines[2]));
    }

    private static String line(Map<String, String> map) {
        return map.entrySet()
                .stream()
                .filter(one -> one.getValue() != null) // the MDC allows it
                .map(one -> URLEncoder.encode(one.getKey(), UTF_8) + "=" + URLEncoder.encode(one.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static Map<String, String> map(String line) {
        return Stream.of(line.split("&", -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split("=", -1))
                .collect(Collectors.toMap(pair -> URLDecoder.decode(pair[0], UTF_8),
                        pair -> URLDecoder.decode(pair[1], UTF_8)));
    }
}
