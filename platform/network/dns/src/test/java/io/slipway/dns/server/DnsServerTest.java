package io.slipway.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.Directory;
import io.slipway.dns.http.ResolveApi;
import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Entry;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Over real sockets, with a server for other names that the test plays. */
class DnsServerTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Directory directory = new Directory(name -> List.of(), Runnable::run);
    private final List<String> askedUpstream = new CopyOnWriteArrayList<>();
    private final DatagramSocket upstream = new DatagramSocket(0, LOOPBACK);
    private final DnsServer server = DnsServer.start(
            config(0),
            Names.of(directory),
            new VipNames(onlyWeb("127.1.2.3"), onlyWeb("11.1.2.3"), client -> onlyWeb("11.4.5.6")),
            Clock.system());

    DnsServerTest() throws IOException {}

    private DnsConfig config(int port) throws IOException {
        int closed;
        try (DatagramSocket gone = new DatagramSocket(0, LOOPBACK)) {
            closed = gone.getLocalPort();
        }
        List<String> servers = List.of("127.0.0.1#" + closed, "127.0.0.1#" + upstream.getLocalPort());
        return new DnsConfig(
                List.of("127.0.0.1"),
                port,
                servers,
                List.of("203.0.113.0/25"),
                DnsConfig.Rebinding.LOCAL,
                List.of("corp.test"));
    }

    @BeforeEach
    void fill() {
        directory.change(zone -> zone.with(new Entry.Master("a", "fd00::1", 7070, true, true)));
        for (int i = 0; i < 300; i++) {
            Entry.Agent agent = new Entry.Agent("S" + i, "10.0." + i / 200 + "." + i % 200, 5051);
            Entry.Task task = new Entry.Task(
                    "f",
                    "t" + i,
                    "marathon",
                    i < 3 ? "few" : "many",
                    agent.id(),
                    List.of(new Entry.Port(31000 + i, "", "tcp")),
                    List.of());
            directory.change(zone -> zone.with(agent).with(task));
        }
        directory.markComplete();
        Thread thread = new Thread(this::playUpstream);
        thread.setDaemon(true);
        thread.start();
    }

    @AfterEach
    void close() {
        server.close();
        upstream.close();
    }

    private void playUpstream() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                upstream.receive(packet);
                Message message = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
                Name name = message.getQuestion().getName();
                askedUpstream.add(name.toString());
                message.getHeader().setFlag(Flags.QR);
                message.addRecord(
                        Record.fromString(
                                name,
                                Type.A,
                                DClass.IN,
                                300,
                                name.toString().startsWith("local.") ? "169.254.0.9" : "198.51.100.7",
                                null),
                        Section.ANSWER);
                message.addRecord(
                        Record.fromString(
                                Name.fromString("leader.mesos."), Type.A, DClass.IN, 300, "198.51.100.66", null),
                        Section.ANSWER);
                packet.setData(message.toWire());
                upstream.send(packet);
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    private static Message query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), type, DClass.IN));
    }

    private Message udp(byte[] query) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, LOOPBACK)) {
            socket.setSoTimeout(30_000);
            socket.send(new DatagramPacket(query, query.length, server.address()));
            DatagramPacket packet = new DatagramPacket(new byte[65_535], 65_535);
            socket.receive(packet);
            return new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
        }
    }

    private Message udp(String name, int type) throws IOException {
        return udp(query(name, type).toWire());
    }

    private static List<String> data(Message message, int section) {
        return message.getSection(section).stream().map(Record::rdataToString).toList();
    }

    @Test
    void answersInTheCaseOfTheQuestionAndInChangingOrder() throws IOException {
        Message response = udp("Few.MARATHON.Mesos", Type.A);
        assertThat(response.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(response.getSection(Section.ANSWER).get(0).getName()).hasToString("Few.MARATHON.Mesos.");
        assertThat(data(udp("leader.mesos", Type.AAAA), Section.ANSWER)).containsExactly("fd00:0:0:0:0:0:0:1");
        assertThat(data(udp("mesos", Type.NS), Section.ANSWER)).containsExactly("ns1.mesos.");

        Set<String> first = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            first.add(data(udp("few.marathon.mesos", Type.A), Section.ANSWER).get(0));
        }
        assertThat(first).containsExactlyInAnyOrder("10.0.0.0", "10.0.0.1", "10.0.0.2");
        assertThat(data(udp("_few._tcp.marathon.mesos", Type.SRV), Section.ADDITIONAL))
                .containsExactlyInAnyOrderElementsOf(first);
    }

    @ParameterizedTest
    @CsvSource({
        "few.marathon.mesos,NOERROR",
        "_tcp.marathon.mesos,NOERROR",
        "none.marathon.mesos,NXDOMAIN",
        "a\\.b\\000.mesos,NXDOMAIN"
    })
    void tellsNoDataFromNoName(String name, String code) throws IOException {
        Message response = udp(name, Type.AAAA);

        assertThat(Rcode.string(response.getRcode())).isEqualTo(code);
        assertThat(response.getSection(Section.ANSWER)).isEmpty();
        assertThat(response.getSection(Section.AUTHORITY)).singleElement().isInstanceOf(SOARecord.class);
        assertThat(askedUpstream).isEmpty();
    }

    @Test
    void sendsWhatFitsIntoADatagramAndAllOverTcp() throws IOException {
        Message plain = udp("many.marathon.mesos", Type.A);
        Message large = query("many.marathon.mesos", Type.A);
        large.addRecord(new OPTRecord(4096, 0, 0), Section.ADDITIONAL);
        Message extended = udp(large.toWire());
        SimpleResolver tcp = new SimpleResolver(server.address());
        tcp.setTCP(true);

        assertThat(plain.getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(plain.numBytes()).isBetween(480, 512);
        assertThat(extended.numBytes()).isBetween(1200, 1232);
        assertThat(extended.getOPT()).isNotNull();
        assertThat(tcp.send(query("_many._tcp.marathon.mesos", Type.SRV)).getSection(Section.ANSWER))
                .hasSize(297);
    }

    @Test
    void forwardsOtherNamesOnceAndKeepsThemAwayFromThisMachine() throws IOException {
        assertThat(data(udp("www.example.test", Type.A), Section.ANSWER)).containsExactly("198.51.100.7");
        assertThat(data(udp("WWW.example.test", Type.A), Section.ANSWER)).containsExactly("198.51.100.7");
        assertThat(askedUpstream).containsExactly("www.example.test.");

        assertThat(udp("local.example.test", Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(udp("local.notcorp.test", Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(data(udp("local.corp.test", Type.A), Section.ANSWER)).containsExactly("169.254.0.9");
    }

    @Test
    void refusesWhatItDoesNotServe() throws IOException {
        Message newer = query("leader.mesos", Type.A);
        newer.addRecord(new OPTRecord(512, 0, 1), Section.ADDITIONAL);
        Message update = query("leader.mesos", Type.SOA);
        update.getHeader().setOpcode(Opcode.UPDATE);

        assertThat(udp(newer.toWire()).getRcode()).isEqualTo(Rcode.BADVERS);
        assertThat(udp(update.toWire()).getRcode()).isEqualTo(Rcode.NOTIMP);
        assertThat(udp("mesos", Type.AXFR).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(udp(Arrays.copyOf(query("leader.mesos", Type.A).toWire(), 15))
                        .getRcode())
                .isEqualTo(Rcode.FORMERR);
    }

    private Responder responder(Names names) throws IOException {
        DnsConfig config = config(0);
        return new Responder(
                new DnsConfig(List.of(), 0, List.of(), config.clients(), config.rebinding(), List.of()),
                new Zones(names, VipNames.NONE, Clock.system()),
                List.of(),
                server.address(),
                Clock.system());
    }

    /** The agents have 10.0.0.0 to 10.0.1.99, and the master has fd00::1. */
    @ParameterizedTest
    @CsvSource({"10.0.1.99,true", "fd00::1,true", "203.0.113.127,true", "10.0.1.100,false", "fd00::5e1f,false"})
    void forwardsOnlyForTheClusterAndListedNetworks(String client, boolean forwarded) throws IOException {
        Responder responder = new Responder(
                config(0),
                new Zones(Names.of(directory), VipNames.NONE, Clock.system()),
                List.of(),
                server.address(),
                Clock.system());
        byte[] response = responder
                .respond(query("www.example.test", Type.A).toWire(), InetAddress.getByName(client), false)
                .join();

        assertThat(new Message(response).getRcode()).isEqualTo(forwarded ? Rcode.NOERROR : Rcode.REFUSED);
        assertThat(askedUpstream.contains("www.example.test.")).isEqualTo(forwarded);
    }

    @ParameterizedTest
    @CsvSource({"172.17.0.2,NOERROR", "203.0.113.127,NOERROR", "203.0.113.128,REFUSED", "2001:db8::1,REFUSED"})
    void servesOnlyPrivateAndListedNetworks(String client, String code) throws IOException {
        byte[] response = responder(Names.of(directory))
                .respond(query("few.marathon.mesos", Type.A).toWire(), InetAddress.getByName(client), false)
                .join();

        assertThat(Rcode.string(new Message(response).getRcode())).isEqualTo(code);
    }

    @Test
    void aMasterThatKnowsNothingYetDoesNotDenyNames() throws IOException {
        Responder early = responder(Names.of(new Directory(name -> List.of(), Runnable::run)));

        assertThat(new Message(early.respond(query("few.marathon.mesos", Type.A).toWire(), LOOPBACK, false)
                                .join())
                        .getRcode())
                .isEqualTo(Rcode.SERVFAIL);
    }

    @Test
    void damagedQueriesGetAResponseOrNone() throws IOException {
        Responder responder = responder(Names.of(directory));
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] query = query("_few._tcp.marathon.mesos", Type.SRV).toWire();
            for (int change = random.nextInt(4); change >= 0; change--) {
                query[random.nextInt(query.length)] = (byte) random.nextInt();
            }
            byte[] response = responder.respond(query, LOOPBACK, false).join();
            assertThat(
                            response.length == 0
                                    ? query[2] < 0
                                    : response.length <= 512 && response[2] < 0 && response[0] == query[0])
                    .as("query %d", i)
                    .isTrue();
        }
    }

    @Test
    void takesAnotherPortIfItsOwnIsInUse() throws IOException {
        try (DnsServer second = DnsServer.start(
                config(server.address().getPort()), Names.of(directory), VipNames.NONE, Clock.system())) {
            assertThat(second.address().getPort()).isNotEqualTo(server.address().getPort());
            assertThat(new SimpleResolver(second.address())
                            .send(query("few.marathon.mesos", Type.A))
                            .getSection(Section.ANSWER))
                    .hasSize(3);
        }
    }

    private static Names onlyWeb(String address) {
        return name -> CompletableFuture.completedFuture(
                name.matches("web\\.(marathon|kafka)")
                        ? new Found(true, List.of(new Answer.Address(address)), Map.of())
                        : new Found(false, List.of(), Map.of()));
    }

    @Test
    void answersForTheZonesOfDcosNet() throws IOException {
        assertThat(data(udp("Web.marathon.l4lb.thisdcos.directory", Type.A), Section.ANSWER))
                .containsExactly("127.1.2.3");
        assertThat(data(udp("web.marathon.dclb.thisdcos.global", Type.A), Section.ANSWER))
                .containsExactly("127.1.2.3");
        assertThat(data(udp("few.marathon.autoip.dcos.thisdcos.directory", Type.A), Section.ANSWER))
                .hasSize(3);
        assertThat(data(udp("few.marathon.agentip.dcos.thisdcos.global", Type.A), Section.ANSWER))
                .isNotEmpty();
        assertThat(data(udp("web.kafka.autoip.dcos.thisdcos.directory", Type.A), Section.ANSWER))
                .containsExactly("127.1.2.3");
        assertThat(udp("web.marathon.autoip.dcos.thisdcos.directory", Type.A).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
        assertThat(data(udp("ready.spartan", Type.A), Section.ANSWER)).containsExactly("127.0.0.1");
        Message unknown = udp("few.marathon.l4lb.thisdcos.directory", Type.A);
        assertThat(unknown.getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(unknown.getSection(Section.AUTHORITY).get(0).getName()).hasToString("l4lb.thisdcos.directory.");
        assertThat(askedUpstream).isEmpty();
    }

    @Test
    void theAddressesOfTheClientsGroupPrecedeThoseOutside() throws IOException {
        assertThat(data(udp("Web.kafka", Type.A), Section.ANSWER)).containsExactly("11.4.5.6");
        assertThat(udp("web.kafka", Type.AAAA).getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(new Message(server.relay(query("web.kafka", Type.A).toWire(), false, Names.NONE, same -> same)
                                .join())
                        .getRcode())
                .isEqualTo(Rcode.REFUSED);
        assertThat(askedUpstream).isEmpty();
        udp("web.kafka", Type.MX);
        assertThat(askedUpstream).containsExactly("web.kafka.");
    }

    @ParameterizedTest
    @CsvSource({
        "agentip,false,10.0.0.1",
        "containerip,true,10.200.1.2",
        "autoip,false,10.200.1.2",
        "autoip,true,10.0.0.1"
    })
    void eachZoneChoosesBetweenContainerAndAgentAsDcosNetDoes(String view, boolean mapsPorts, String address)
            throws IOException {
        directory.change(zone -> zone.with(new Entry.Task("f", "own", "marathon", "own", "S1", null, List.of())
                .in(Optional.of(new Entry.OwnAddress("10.200.1.2", mapsPorts)))));
        String end = ".marathon." + view + ".dcos.thisdcos.directory";
        assertThat(data(udp("own" + end, Type.A), Section.ANSWER)).containsExactly(address);
        assertThat(data(udp("few" + end, Type.A), Section.ANSWER)).hasSize(3);
    }

    private HttpResponse.Full resolve(String query) {
        return (HttpResponse.Full) new ResolveApi(Optional.of(server))
                .handle(HttpRequest.get("/?" + query))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aNameCanBeTriedOverHttp() {
        assertThat(resolve("name=few.marathon.mesos").text()).contains("NOERROR", "10.0.0.0", "10.0.0.1", "10.0.0.2");
        assertThat(resolve("name=_few._tcp.marathon.mesos&type=SRV").text()).contains(" 31002 ");
        assertThat(resolve("name=none.mesos").text()).isEqualTo("{\"status\":\"NXDOMAIN\",\"answers\":[]}");
        assertThat(resolve("name=a..b").text()).contains("a..b", "expected one such as");
        assertThat(resolve("name=").status()).isEqualTo(400);
        assertThat(resolve("name=mesos&type=AXFR").text()).contains("AXFR", "expected one of A, AAAA, SRV");
    }
}
