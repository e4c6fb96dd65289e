package io.slipway.dns.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Sends one query to a server as a process on its machine would, and describes the response. */
final class LocalQuery {
    private static final List<String> TYPES = List.of("A", "AAAA", "SRV");

    private LocalQuery() {}

    /** @throws IllegalArgumentException for an invalid name or type; the message is for users */
    static CompletableFuture<JsonNode> ask(Responder responder, String name, String type) {
        if (!TYPES.contains(type)) {
            throw new IllegalArgumentException("type '" + type + "': expected one of " + String.join(", ", TYPES));
        }
        byte[] query = Message.newQuery(Record.newRecord(name(name), Type.value(type), DClass.IN))
                .toWire();
        return responder.respond(query, InetAddress.getLoopbackAddress(), true).thenApply(LocalQuery::describe);
    }

    private static Name name(String text) {
        try {
            return Name.fromString(text, Name.root);
        } catch (TextParseException e) {
            throw new IllegalArgumentException("name " + e.getMessage() + "; expected one such as leader.mesos", e);
        }
    }

    private static JsonNode describe(byte[] bytes) {
        try {
            Message response = new Message(bytes);
            return Json.object()
                    .put("status", Rcode.string(response.getRcode()))
                    .set(
                            "answers",
                            Json.array(
                                    response.getSection(Section.ANSWER),
                                    record -> Json.object()
                                            .put("name", record.getName().toString())
                                            .put("type", Type.string(record.getType()))
                                            .put("ttl", record.getTTL())
                                            .put("value", record.rdataToString())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
