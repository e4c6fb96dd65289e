package io.slipway.cli.bundle;

import io.slipway.artifacts.bundle.BundleReader;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.cli.command.CommandException;
import io.slipway.client.Bundles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends the files of a bundle that the leading master does not have, in parts. Used once. */
final class BundleUpload {
    /** Much less than the masters accept, so that they need little memory. */
    private static final int PART_BYTES = 4 << 20;

    /** After a failover the new leader may miss files that the old one had. */
    private static final int ROUNDS = 5;

    private final Bundles cluster;
    private final BundleReader bundle;
    private final Consumer<String> progress;
    private long sent;
    private long total;

    BundleUpload(Bundles cluster, BundleReader bundle, Consumer<String> progress) {
        this.cluster = cluster;
        this.bundle = bundle;
        this.progress = progress;
    }

    /** @throws CommandException if files are still missing after several rounds */
    void run() {
        byte[] manifest = bundle.manifestBytes();
        List<Manifest.Item> files = new ArrayList<>(bundle.manifest().files());
        Manifest.Item last = new Manifest.Item(bundle.id(), manifest.length, "manifest");
        files.add(last);
        for (int round = 0; round < ROUNDS; round++) {
            Map<String, Long> missing = cluster.missing(manifest);
            if (missing.isEmpty()) {
                return;
            }
            List<Manifest.Item> rest = files.stream()
                    .filter(file -> missing.containsKey(file.sha256()))
                    .toList();
            sent = 0;
            total = rest.stream().mapToLong(Manifest.Item::size).sum();
            for (Manifest.Item file : rest) {
                long from = missing.getOrDefault(file.sha256(), 0L);
                send(file, from, () -> file.equals(last) ? new ByteArrayInputStream(manifest) : bundle.open(file));
                sent += file.size();
            }
        }
        throw new CommandException("the masters changed their leader while the bundle was sent, and files are missing."
                + " Run the command again to continue.");
    }

    private void send(Manifest.Item file, long from, Supplier<InputStream> content) {
        long size = file.size();
        long at = from;
        try {
            InputStream in = content.get();
            try {
                in.skipNBytes(Math.min(at, size));
                do {
                    progress.accept("sending " + Sizes.of(sent + at) + " of " + Sizes.of(total));
                    byte[] part = in.readNBytes(PART_BYTES);
                    long next = cluster.send(file.sha256(), at, size, part);
                    if (next != at + part.length && next < size) {
                        in.close();
                        in = content.get();
                        in.skipNBytes(next);
                    }
                    at = next;
                } while (at < size);
            } finally {
                in.close();
            }
        } catch (IOException e) {
            throw new CommandException("cannot read the bundle: " + e.getMessage() + ". Run the command again.");
        }
    }
}
