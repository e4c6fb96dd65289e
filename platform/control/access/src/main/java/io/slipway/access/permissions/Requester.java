package io.slipway.access.permissions;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Who has sent a request. The gate attaches it to those that it lets pass.
 *
 * @param sender with the permissions at the gate
 * @param present with the current ones; empty once the credentials are no longer valid
 */
public record Requester(Identity sender, Supplier<Optional<Identity>> present) {
    /** The sender with the current permissions. */
    public Identity identity() {
        return present.get().orElseGet(() -> new Identity(sender.name(), sender.kind(), List.of()));
    }
}
