package io.slipway.cli.bundle;

import io.slipway.runtime.text.Format;

/** Readable sizes of files. Pure. */
final class Sizes {
    private Sizes() {}

    static String of(long bytes) {
        return bytes < 1 << 20 ? Format.number((bytes + 1023) >> 10) + " KiB" : Format.mebibytes(bytes / 1048576.0);
    }
}
