package io.kay.spring.boot.actuate.endpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The JSON that the endpoint writes by itself, which no setting of the application changes. Needs Jackson 3. */
final class Json {

    static final JsonMapper MAPPER = JsonMapper.builder()
            .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_NULL))
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS) // a decimal keeps its digits
            .build();

    private Json() {}

    static byte[] of(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    /** A server-sent event. JSON has no line break, so no text can begin another one. */
    static byte[] event(String name, Object data) {
        byte[] head = ("event: " + name + "\ndata: ").getBytes(StandardCharsets.UTF_8);
        byte[] json = of(data);
        return ByteBuffer.allocate(head.length + json.length + 2)
                .put(head)
                .put(json)
                .put((byte) '\n')
                .put((byte) '\n')
                .array();
    }
}
