package io.slipway.vips.proxy;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.vips.table.Vip;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Where a proxy listens for named virtual IPs. Their addresses follow from their names, so each cluster that lives in
 * one process shifts them by a number of its own. A file keeps that number, because tasks outlive the process, and a
 * bound port shows other clusters that it is taken. Thread-safe.
 */
public final class LocalAddresses implements AutoCloseable {
    /** Without a shift, for nodes: those of one cluster may share a machine, and then one proxy serves all. */
    public static final LocalAddresses SHARED = new LocalAddresses(0, Optional.empty());

    private static final int PER_PART = 254;
    private static final int ALL = PER_PART * PER_PART * PER_PART;
    private static final int CLAIM_PORT = 61_052;

    private final int shift;
    private final Optional<DatagramSocket> claim;

    private LocalAddresses(int shift, Optional<DatagramSocket> claim) {
        this.shift = shift;
        this.claim = claim;
    }

    /**
     * Takes the addresses of the last run, unless another cluster has them now. Blocks.
     *
     * @param used whether tasks may know addresses already; a home that lacks the file has no shift
     */
    public static LocalAddresses claim(Path file, boolean used) {
        int own =
                1 + Integer.parseInt(Sha256.of(file.toAbsolutePath().toString()).substring(0, 7), 16) % (ALL - 1);
        int last = read(file).orElse(used ? 0 : own);
        LocalAddresses taken = take(last).or(() -> take(own)).orElse(new LocalAddresses(last, Optional.empty()));
        try {
            WholeFile.replace(file, String.valueOf(taken.shift));
        } catch (IOException e) {
            LoggerFactory.getLogger(LocalAddresses.class).warn("cannot save {}: {}", file, e.toString());
        }
        return taken;
    }

    private static Optional<Integer> read(Path file) {
        try {
            return Optional.of(
                    Math.floorMod(Integer.parseInt(Files.readString(file).strip()), ALL));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Empty also on macOS, which lacks these addresses. */
    private static Optional<LocalAddresses> take(int shift) {
        try {
            DatagramSocket claim = new DatagramSocket(new InetSocketAddress(address(shift), CLAIM_PORT));
            return Optional.of(new LocalAddresses(shift, Optional.of(claim)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The address for clients on this machine. */
    public String of(Vip vip) {
        if (shift == 0 || vip.name().isEmpty()) {
            return vip.localAddress();
        }
        int number = Stream.of(vip.address().split("\\.", -1))
                .skip(1)
                .mapToInt(Integer::parseInt)
                .reduce(0, (high, part) -> high * PER_PART + part - 1);
        return address(Math.floorMod(number + shift, ALL));
    }

    private static String address(int number) {
        return "127." + (1 + number / PER_PART / PER_PART) + "." + (1 + number / PER_PART % PER_PART) + "."
                + (1 + number % PER_PART);
    }

    @Override
    public void close() {
        claim.ifPresent(DatagramSocket::close);
    }
}
