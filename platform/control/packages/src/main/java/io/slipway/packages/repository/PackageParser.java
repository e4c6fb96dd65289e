package io.slipway.packages.repository;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Optional;

/**
 * Parses one package of a repository. A parsed package needs many times the memory of its text, so a very large one is
 * skipped without parsing all of it.
 */
final class PackageParser extends JsonParserDelegate {
    /** The maximum size of a package in JSON. Those of the Universe have a few hundred KiB at most. */
    static final int BYTES_MAX = 2 << 20;

    private static final int TOKENS_PER_CHECK = 256;

    private final long end;
    private int tokens;

    private static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private PackageParser(JsonParser parser) {
        super(parser);
        this.end = parser.currentTokenLocation().getByteOffset() + BYTES_MAX;
    }

    /**
     * Parses the value at which the parser is, and leaves the parser at its end.
     *
     * @return empty if it is too large
     */
    static Optional<JsonNode> next(JsonParser parser, ObjectMapper mapper) throws IOException {
        if (!parser.currentToken().isStructStart()) {
            return Optional.of(parser.readValueAsTree());
        }
        JsonStreamContext list = parser.getParsingContext().getParent();
        try {
            return Optional.of(mapper.readTree(new PackageParser(parser)));
        } catch (TooLargeException e) {
            while (parser.getParsingContext() != list && parser.currentToken() != null) {
                parser.nextToken();
            }
            return Optional.empty();
        }
    }

    @Override
    public JsonToken nextToken() throws IOException {
        if (++tokens % TOKENS_PER_CHECK == 0 && delegate.currentLocation().getByteOffset() > end) {
            throw new TooLargeException();
        }
        return super.nextToken();
    }
}
