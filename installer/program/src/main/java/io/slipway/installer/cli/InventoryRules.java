package io.slipway.installer.cli;

import io.slipway.cli.command.ClusterFileRules;
import io.slipway.definitions.Finding;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.runtime.text.SourceText;
import java.util.List;
import java.util.stream.Stream;

/** Checks {@code cluster.yaml} for {@code slipway validate}. */
public final class InventoryRules implements ClusterFileRules {
    @Override
    public List<Finding> check(SourceText text) {
        InventoryReader.Reading reading = InventoryReader.read(text.text());
        return Stream.concat(
                        reading.problems().stream()
                                .map(one -> new Finding(text.name(), one.line(), true, one.message())),
                        reading.notes().stream().map(one -> new Finding(text.name(), one.line(), false, one.message())))
                .toList();
    }
}
