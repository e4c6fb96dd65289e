package io.slipway.vips.proxy;

import io.slipway.runtime.time.Clock;
import io.slipway.vips.DataPath;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Virtual IPs as ports of this process, for machines without nftables or the right to use it. */
public final class ProxyPath implements DataPath {
    private final Channels channels;
    private final LocalAddresses addresses;
    private final Map<String, Rotation> rotations = new HashMap<>();
    private final Map<Place, Channels.Handler> ports = new HashMap<>();
    private final Map<String, Channels.Port> entrances = new HashMap<>();
    private List<String> problems = List.of();

    private record Place(String key, String address) {}

    /** Starts its thread. */
    public ProxyPath(Clock clock, LocalAddresses addresses) throws IOException {
        this.addresses = addresses;
        channels = new Channels(clock);
        channels.start();
    }

    @Override
    public void apply(VipTable table) {
        problems = channels.call(() -> change(table));
    }

    private List<String> change(VipTable table) {
        List<String> found = new ArrayList<>();
        Map<Place, Vip> wanted = new LinkedHashMap<>();
        rotations.keySet().retainAll(table.vips().keySet());
        List.copyOf(entrances.keySet()).stream()
                .filter(key -> !rotations.containsKey(key))
                .forEach(key -> Objects.requireNonNull(entrances.remove(key)).close());
        for (Vip vip : table.vips().values()) {
            rotations.computeIfAbsent(vip.key(), any -> new Rotation()).update(vip);
            if (vip.isShortName()) {
                continue; // nobody has asked to take ports such as 5432 from the programs of this machine
            }
            if (vip.backends().stream().anyMatch(backend -> backend.port() == vip.port())) {
                found.add(vip.key()
                        + " only leads to a task on this machine: a proxy would take the port that its tasks need");
            } else if (!vip.serving().isEmpty()) { // otherwise the system refuses clients at once
                wanted.put(new Place(vip.key(), addresses.of(vip)), vip);
            }
        }
        List<Place> gone = ports.keySet().stream()
                .filter(place -> !wanted.containsKey(place))
                .toList();
        gone.forEach(place -> Objects.requireNonNull(ports.remove(place)).close());
        try {
            channels.releasePorts();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        wanted.keySet().removeAll(ports.keySet());
        wanted.forEach((place, vip) -> listen(place, vip).ifPresent(found::add));
        return found;
    }

    @Override
    public void disconnect(Vip vip, Backend backend) {
        channels.call(
                () -> Optional.ofNullable(rotations.get(vip.key())).map(rotation -> rotation.disconnect(backend)));
    }

    /** Returns the problem, if there is one. */
    private Optional<String> listen(Place place, Vip vip) {
        Rotation rotation = Objects.requireNonNull(rotations.get(vip.key()));
        InetSocketAddress address = new InetSocketAddress(place.address(), vip.port());
        try {
            ports.put(place, open(vip, rotation, address));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    vip.key() + ": cannot listen at " + place.address() + ":" + vip.port() + ": " + e.getMessage()
                            + "; a proxy needs an address of this machine and a port that is free and permitted");
        }
    }

    private Channels.Port open(Vip vip, Rotation rotation, InetSocketAddress address) throws IOException {
        return vip.isUdp() ? new UdpPort(channels, rotation, address) : new TcpPort(channels, rotation, address);
    }

    /** Any free port, since the virtual IP's own may be taken or not permitted. */
    @Override
    public Optional<InetSocketAddress> entrance(Vip vip) {
        return channels.call(() -> Optional.ofNullable(rotations.get(vip.key())).map(rotation -> {
            try {
                Channels.Port port = entrances.get(vip.key());
                if (port == null) {
                    port = open(vip, rotation, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                    entrances.put(vip.key(), port);
                }
                return port.address();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
    }

    @Override
    public List<String> problems() {
        return problems;
    }

    @Override
    public List<Usage> usage() {
        return channels.call(() -> rotations.entrySet().stream()
                .flatMap(one -> one.getValue().usage(one.getKey()))
                .toList());
    }

    @Override
    public void close() {
        channels.close();
    }
}
