package io.slipway.folders.ledger;

import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Optional;

/** What the cluster has at one moment. */
public interface Contents {
    /** The fingerprint of an object that does not exist. */
    String ABSENT = "absent";

    /** A text that differs once somebody has changed the object; empty if the masters cannot tell for its kind. */
    Optional<String> fingerprint(ObjectKey key);

    /** The workloads, secrets and volumes at or below a path, in words. */
    List<String> within(PathId path);
}
