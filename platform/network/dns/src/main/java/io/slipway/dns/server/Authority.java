package io.slipway.dns.server;

import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.runtime.time.Clock;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

/** Answers for one zone. Thread-safe. */
record Authority(Name origin, Names names, Clock clock) {
    /** Also for names that do not exist. */
    private static final long TTL = 1;

    private static final long REFRESH = 60;
    private static final long RETRY = 600;
    private static final long EXPIRE = 86_400;
    private static final Name SERVER = absolute("ns1");
    private static final Name MAILBOX = absolute("root.ns1");

    CompletableFuture<Reply> answer(Record question) {
        Name name = question.getName();
        if (name.equals(origin)) {
            List<Record> apex = List.of(soa(), new NSRecord(origin, DClass.IN, TTL, SERVER));
            return CompletableFuture.completedFuture(reply(true, wanted(apex.stream(), question), List.of()));
        }
        String relative = name.relativize(origin).toString().toLowerCase(Locale.ROOT);
        return names.find(relative).thenApply(found -> answer(question, found));
    }

    Reply answer(Record question, Found found) {
        Name name = question.getName();
        List<Record> answer = wanted(found.answers().stream().map(one -> record(name, one)), question);
        List<Record> additional = new ArrayList<>();
        if (!answer.isEmpty()) {
            found.targets()
                    .forEach((target, addresses) ->
                            addresses.forEach(one -> additional.add(record(absolute(target), one))));
        }
        return reply(found.exists(), answer, additional);
    }

    private static List<Record> wanted(Stream<Record> records, Record question) {
        List<Record> wanted = records.filter(
                        record -> question.getType() == Type.ANY || record.getType() == question.getType())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(wanted, ThreadLocalRandom.current());
        return wanted;
    }

    private Reply reply(boolean exists, List<Record> answer, List<Record> additional) {
        return new Reply(
                exists ? Rcode.NOERROR : Rcode.NXDOMAIN,
                true,
                answer,
                answer.isEmpty() ? List.of(soa()) : List.of(),
                additional);
    }

    private Record soa() {
        return new SOARecord(
                origin, DClass.IN, TTL, SERVER, MAILBOX, clock.now().getEpochSecond(), REFRESH, RETRY, EXPIRE, TTL);
    }

    private static Record record(Name name, Answer answer) {
        if (answer instanceof Answer.Service service) {
            return new SRVRecord(name, DClass.IN, TTL, 0, 1, service.port(), absolute(service.target()));
        }
        InetAddress address = Networks.address(((Answer.Address) answer).ip());
        return address instanceof Inet4Address
                ? new ARecord(name, DClass.IN, TTL, address)
                : new AAAARecord(name, DClass.IN, TTL, address);
    }

    private static Name absolute(String name) {
        return Name.fromConstantString(name + "." + Zone.ORIGIN + ".");
    }
}
