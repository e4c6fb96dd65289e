package io.slipway.dns.server;

import io.slipway.runtime.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;

/**
 * Keeps the replies of other servers for their time to live, and asks once for queries that wait together. Thread-safe.
 */
final class ReplyCache {
    private static final int REPLIES_MAX = 10_000;
    private static final int WAITING_MAX = 256;
    private static final long SECONDS_MAX = 3600;

    /** For errors, and for "does not exist" without a SOA record. */
    private static final long SECONDS_DEFAULT = 2;

    private final Function<Record, CompletableFuture<Reply>> source;
    private final Clock clock;
    private final Map<Record, Kept> kept = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Record, CompletableFuture<Reply>> asked = new HashMap<>();

    private record Kept(Reply reply, long atNanos, long seconds) {}

    ReplyCache(Function<Record, CompletableFuture<Reply>> source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    synchronized CompletableFuture<Reply> answer(Record question) {
        Kept known = kept.get(question);
        long age = known == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - known.atNanos());
        if (known != null && age < known.seconds()) {
            Reply reply = known.reply();
            long left = known.seconds() - age;
            return CompletableFuture.completedFuture(new Reply(
                    reply.code(), false, aged(reply.answer(), left), aged(reply.authority(), left), List.of()));
        }
        CompletableFuture<Reply> waiting = asked.get(question);
        if (waiting != null) {
            return waiting;
        }
        if (asked.size() >= WAITING_MAX) {
            return CompletableFuture.completedFuture(Reply.error(Rcode.SERVFAIL));
        }
        CompletableFuture<Reply> next = source.apply(question).exceptionally(failure -> Reply.error(Rcode.SERVFAIL));
        asked.put(question, next);
        return next.thenApply(reply -> keep(question, reply));
    }

    private synchronized Reply keep(Record question, Reply reply) {
        long seconds = Stream.concat(reply.answer().stream(), reply.authority().stream())
                .mapToLong(record ->
                        record instanceof SOARecord soa ? Math.min(soa.getTTL(), soa.getMinimum()) : record.getTTL())
                .min()
                .orElse(SECONDS_DEFAULT);
        asked.remove(question);
        kept.put(question, new Kept(reply, clock.nanoTime(), Math.min(seconds, SECONDS_MAX)));
        if (kept.size() > REPLIES_MAX) {
            kept.remove(kept.keySet().iterator().next());
        }
        return reply;
    }

    private static List<Record> aged(List<Record> records, long seconds) {
        return records.stream()
                .map(record -> Record.newRecord(
                        record.getName(), record.getType(), record.getDClass(), seconds, record.rdataToWireCanonical()))
                .toList();
    }
}
