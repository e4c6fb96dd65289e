package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.Member;
import io.slipway.definitions.translation.TranslatedDefinition;
import java.util.List;

/** What a check of a file knows about the cluster. */
public interface ClusterView {
    /** The present definition; missing if there is none. */
    Json running(Member member);

    /** The secrets and load balancers that it names, and that are known not to exist. */
    default List<Fault> faults(TranslatedDefinition translated) {
        return List.of();
    }

    /** Where {@code tls} is known to send visitors to a closed port. */
    default List<Fault> missingCertificates(TranslatedDefinition translated) {
        return List.of();
    }
}
