package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the labels of a definition that do not do what they seem to. */
public final class LabelWarnings {
    private LabelWarnings() {}

    /** A sentence for each. */
    public static List<String> of(RunSpec spec) {
        return Stream.of(
                        Labels.check(spec.labels(), false).stream(),
                        Labels.beyond(spec.servicePorts().size(), spec.labels().keySet()).stream(),
                        ofPorts(spec).flatMap(labels -> Labels.check(labels, true).stream()))
                .flatMap(mistakes -> mistakes)
                .map(mistake -> mistake.of(spec.id().toString()))
                .toList();
    }

    private static Stream<Map<String, String>> ofPorts(RunSpec spec) {
        return spec.portRequests().stream().map(PortRequest::labels);
    }
}
