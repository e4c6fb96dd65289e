package io.slipway.cli.command;

import io.slipway.definitions.Finding;
import io.slipway.runtime.text.SourceText;
import java.util.List;

/** The rules of {@code cluster.yaml}. The installer provides them as a service, because no module may depend on it. */
public interface ClusterFileRules {
    /** Reads no other file. */
    List<Finding> check(SourceText text);
}
