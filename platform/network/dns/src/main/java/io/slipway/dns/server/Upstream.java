package io.slipway.dns.server;

import io.slipway.runtime.time.Clock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Address;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Asks other servers for names outside the cluster, one after the other. Thread-safe. */
final class Upstream {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_AGAIN = Duration.ofSeconds(10);

    private final DnsConfig config;
    private final List<Path> files;
    private final InetSocketAddress own;
    private final Clock clock;
    private @Nullable Servers servers;

    /** A server that hangs delays only the first queries. */
    private volatile @Nullable InetSocketAddress answered;

    private record Servers(List<InetSocketAddress> addresses, List<String> domains, long readNanos) {}

    Upstream(DnsConfig config, List<Path> files, InetSocketAddress own, Clock clock) {
        this.config = config;
        this.files = files;
        this.own = own;
        this.clock = clock;
    }

    private synchronized Servers servers() {
        Servers known = servers;
        if (known == null || clock.nanoTime() - known.readNanos() > READ_AGAIN.toNanos()) {
            ResolvConf machine = ResolvConf.read(files);
            List<InetSocketAddress> addresses = (config.upstream().isEmpty() ? machine.servers() : config.upstream())
                    .stream()
                            .map(text -> text.split("#", 2))
                            .filter(parts -> Address.toByteArray(parts[0], Address.IPv4) != null
                                    || Address.toByteArray(parts[0], Address.IPv6) != null)
                            .map(parts -> new InetSocketAddress(
                                    Networks.address(parts[0]),
                                    parts.length == 1 ? SimpleResolver.DEFAULT_PORT : Integer.parseInt(parts[1])))
                            .filter(address -> !address.equals(own))
                            .toList();
            known = new Servers(addresses, machine.domains(), clock.nanoTime());
            servers = known;
        }
        return known;
    }

    CompletableFuture<Reply> ask(Record question) {
        Servers known = servers();
        List<InetSocketAddress> order = new ArrayList<>(known.addresses());
        Collections.rotate(order, -Math.max(0, order.indexOf(answered)));
        return ask(question, order)
                .thenApply(reply -> isTrusted(question.getName(), known)
                                || reply.answer().stream().noneMatch(this::rebinds)
                        ? reply
                        : refused(question));
    }

    private CompletableFuture<Reply> ask(Record question, List<InetSocketAddress> order) {
        if (order.isEmpty()) {
            return CompletableFuture.completedFuture(Reply.error(Rcode.SERVFAIL));
        }
        SimpleResolver resolver = new SimpleResolver(order.get(0));
        resolver.setTimeout(TIMEOUT);
        return resolver.sendAsync(Message.newQuery(question))
                .toCompletableFuture()
                .handle((response, failure) -> failure == null
                                && (response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN)
                        ? Optional.of(response)
                        : Optional.<Message>empty())
                .thenCompose(response -> {
                    if (response.isEmpty()) {
                        return ask(question, order.subList(1, order.size()));
                    }
                    answered = order.get(0);
                    return CompletableFuture.completedFuture(reply(response.get()));
                });
    }

    /** Nobody else speaks for the cluster's zones. */
    private static Reply reply(Message response) {
        return new Reply(
                response.getRcode(),
                false,
                response.getSection(Section.ANSWER).stream()
                        .filter(record -> !Zones.contain(record.getName()))
                        .toList(),
                response.getSection(Section.AUTHORITY).stream()
                        .filter(record -> record.getType() == Type.SOA)
                        .toList(),
                List.of());
    }

    private boolean isTrusted(Name name, Servers known) {
        String dotted = "." + name.toString(true).toLowerCase(Locale.ROOT);
        return name.labels() <= 2
                || Stream.concat(config.trusted().stream(), known.domains().stream())
                        .anyMatch(domain -> dotted.endsWith(
                                "." + domain.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "")));
    }

    private boolean rebinds(Record record) {
        InetAddress address =
                record instanceof ARecord v4 ? v4.getAddress() : record instanceof AAAARecord v6 ? unmapped(v6) : null;
        return address != null
                && switch (config.rebinding()) {
                    case OFF -> false;
                    case LOCAL -> Networks.isLocal(address);
                    case PRIVATE -> Networks.isPrivate(address);
                };
    }

    /** {@code ::ffff:127.0.0.1} is 127.0.0.1. */
    private static InetAddress unmapped(AAAARecord record) {
        try {
            return InetAddress.getByAddress(record.getAddress().getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }

    private static Reply refused(Record question) {
        LoggerFactory.getLogger(Upstream.class)
                .warn(
                        "refusing {}: it has an address of this machine or network;"
                                + " if that is right, add its domain to dns-trusted-domains",
                        question.getName());
        return Reply.error(Rcode.REFUSED);
    }
}
