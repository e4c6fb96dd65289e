package io.slipway.dns.server;

import io.slipway.dns.source.Names;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Turns the bytes of a query into those of its response. Thread-safe. */
final class Responder {
    private static final Logger LOG = LoggerFactory.getLogger(Responder.class);
    private static final int UDP_PLAIN = 512;

    /** Larger datagrams are split on many networks, and get lost. */
    private static final int UDP_EDNS = 1232;

    private static final int SMALLEST_RECORD = 16;
    private static final byte[] SILENCE = new byte[0];

    private final Zones zones;
    private final ReplyCache others;
    private final List<Networks.Network> clients;
    private final InetAddress own;
    private final Members members;

    Responder(DnsConfig config, Zones zones, List<Path> resolvConf, InetSocketAddress own, Clock clock) {
        this.zones = zones;
        this.others = new ReplyCache(new Upstream(config, resolvConf, own, clock)::ask, clock);
        this.clients = Networks.parse(config.clients());
        this.own = own.getAddress();
        this.members = new Members(zones.tasks(), own.getAddress(), clock);
    }

    /** Never fails; no bytes if there is to be no response. */
    CompletableFuture<byte[]> respond(byte[] bytes, InetAddress client, boolean tcp) {
        return respond(bytes, client, tcp, zones, true);
    }

    /** See {@link DnsServer#relay}. */
    CompletableFuture<byte[]> relay(byte[] bytes, boolean tcp, Names group, UnaryOperator<String> replacement) {
        return respond(bytes, own, tcp, zones.withAddresses(group, replacement), false);
    }

    private CompletableFuture<byte[]> respond(
            byte[] bytes, InetAddress client, boolean tcp, Zones seen, boolean forwards) {
        if (bytes.length < Header.LENGTH || bytes[2] < 0) { // a response: answering it could start a loop
            return CompletableFuture.completedFuture(SILENCE);
        }
        Message query;
        try {
            query = new Message(bytes);
        } catch (IOException | RuntimeException e) {
            Message unreadable =
                    new Message(Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort()));
            return CompletableFuture.completedFuture(
                    response(unreadable, Reply.error(Rcode.FORMERR), 0).toWire());
        }
        return CompletableFuture.completedFuture(query)
                .thenCompose(same -> reply(query, client, seen, forwards))
                .exceptionally(failure -> {
                    LOG.debug("cannot answer {}", query.getQuestion(), failure);
                    return Reply.error(Rcode.SERVFAIL);
                })
                .thenApply(reply -> fitted(query, reply, tcp));
    }

    private CompletableFuture<Reply> reply(Message query, InetAddress client, Zones seen, boolean forwards) {
        int problem = problem(query, client);
        if (problem != Rcode.NOERROR) {
            return CompletableFuture.completedFuture(Reply.error(problem));
        }
        Record question = query.getQuestion();
        Authority authority = seen.of(question.getName(), client.isLoopbackAddress() || client.equals(own));
        if (authority != null) {
            return authority.answer(question);
        }
        return seen.ofGroup(question, client)
                .thenCompose(inGroup ->
                        inGroup.isEmpty() && forwards && query.getHeader().getFlag(Flags.RD)
                                ? forward(question, client)
                                : CompletableFuture.completedFuture(inGroup.orElse(Reply.error(Rcode.REFUSED))));
    }

    /** Other machines of a private network only get the cluster's own names. */
    private CompletableFuture<Reply> forward(Record question, InetAddress client) {
        return client.isLoopbackAddress() || isListed(client)
                ? others.answer(question)
                : members.include(client)
                        .thenCompose(member -> member
                                ? others.answer(question)
                                : CompletableFuture.completedFuture(Reply.error(Rcode.REFUSED)));
    }

    private boolean isListed(InetAddress client) {
        return client.equals(own) || clients.stream().anyMatch(network -> network.contains(client));
    }

    private int problem(Message query, InetAddress client) {
        if (!Networks.isPrivate(client) && !isListed(client)) {
            return Rcode.REFUSED;
        }
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (query.getSection(Section.QUESTION).size() != 1) {
            return Rcode.FORMERR;
        }
        if (query.getOPT() != null && query.getOPT().getVersion() > 0) {
            return Rcode.BADVERS;
        }
        Record question = query.getQuestion();
        return question.getDClass() != DClass.IN || question.getType() == Type.AXFR || question.getType() == Type.IXFR
                ? Rcode.REFUSED
                : Rcode.NOERROR;
    }

    /** A truncated response has as many answers as fit, for clients that do not ask again over TCP. */
    private static byte[] fitted(Message query, Reply reply, boolean tcp) {
        OPTRecord options = query.getOPT();
        int room = tcp
                ? Message.MAXLENGTH
                : options == null ? UDP_PLAIN : Math.max(UDP_PLAIN, Math.min(UDP_EDNS, options.getPayloadSize()));
        int count = Math.min(reply.answer().size(), room / SMALLEST_RECORD);
        byte[] whole = response(query, reply, count).toWire();
        if (whole.length <= room && count == reply.answer().size()) {
            return whole;
        }
        Reply essential = new Reply(reply.code(), reply.own(), reply.answer(), reply.authority(), List.of());
        while (true) {
            Message response = response(query, essential, count);
            if (count < reply.answer().size() && !tcp) {
                response.getHeader().setFlag(Flags.TC);
            }
            byte[] bytes = response.toWire();
            if (bytes.length <= room || count == 0) {
                return bytes;
            }
            count = Math.min(count - 1, count * room / bytes.length);
        }
    }

    private static Message response(Message query, Reply reply, int answers) {
        Message response = new Message(query.getHeader().getID());
        Header header = response.getHeader();
        header.setFlag(Flags.QR);
        header.setFlag(Flags.RA);
        header.setOpcode(query.getHeader().getOpcode());
        header.setRcode(reply.code() & 0xF);
        if (query.getHeader().getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        if (reply.own()) {
            header.setFlag(Flags.AA);
        }
        if (query.getQuestion() != null) {
            response.addRecord(query.getQuestion(), Section.QUESTION);
        }
        reply.answer().subList(0, answers).forEach(record -> response.addRecord(record, Section.ANSWER));
        reply.authority().forEach(record -> response.addRecord(record, Section.AUTHORITY));
        reply.additional().forEach(record -> response.addRecord(record, Section.ADDITIONAL));
        if (query.getOPT() != null) {
            response.addRecord(new OPTRecord(UDP_EDNS, reply.code() >>> 4, 0), Section.ADDITIONAL);
        }
        return response;
    }
}
