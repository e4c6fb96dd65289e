package io.slipway.vips.table;

import org.jspecify.annotations.Nullable;

/**
 * A label that asks for a virtual IP.
 *
 * @param owner the service; all claims of one service share a virtual IP
 * @param framework its name as in DNS; for a short name the domain of the group
 * @param label see {@link io.slipway.marathonapi.VipLabel}
 * @param backend null if it is in a definition and not on a task. Its port is 0 if it is not a port of the host
 */
public record Claim(
        String owner,
        String framework,
        String label,
        String protocol,
        @Nullable Backend backend) {}
