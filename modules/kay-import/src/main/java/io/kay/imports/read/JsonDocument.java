package io.kay.imports.read;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;

/**
 * The rows of a JSON array, or of indented objects that follow each other. It holds one row at a time. Nothing tells
 * where the next row begins after malformed JSON, so that ends the reading.
 */
final class JsonDocument<B> extends JsonRows<B> {

    private final JsonParser parser;
    private long line;

    JsonDocument(FileText text, Births<B> births) {
        super(text, births);
        this.parser = Json.Parsing.FACTORY.createParser(ObjectReadContext.empty(), text);
    }

    @Override
    public @Nullable Row<B> next() throws IOException {
        try {
            JsonToken token = parser.nextToken();
            while (token == JsonToken.END_ARRAY
                    || (token == JsonToken.START_ARRAY && parser.streamReadContext().getNestingDepth() == 1)) {
                token = parser.nextToken();
            }
            if (token == null) {
                return null;
            }
            // Many programs write the whole array on one line. Its rows are then told apart by their numbers.
            line = Math.max(line + 1, parser.currentTokenLocation().getLineNr());
            text.beginRow(line);
            return row(line, Json.Parsing.value(parser, token));
        } catch (JacksonIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (JacksonException e) {
            int at = parser.currentLocation().getLineNr();
            if (text.ended() && !parser.streamReadContext().inRoot()) {
                throw new UnreadableFileException(at, "the file ends inside an array or object, so it is cut off",
                        "fetch it again, or add the closing bracket");
            }
            throw new UnreadableFileException(List.of(Json.Parsing.malformed(e).at(at)));
        }
    }
}
