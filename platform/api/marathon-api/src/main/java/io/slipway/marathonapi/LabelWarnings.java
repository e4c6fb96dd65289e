package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.codes.Warning;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the labels of a definition that do not do what they seem to. */
public final class LabelWarnings {
    private LabelWarnings() {}

    /** A warning for each. */
    public static List<Warning> of(RunSpec spec) {
        return Stream.of(
                        placed(spec, "/labels/", Labels.check(spec.labels(), false)),
                        placed(
                                spec,
                                "/labels/",
                                Labels.beyond(
                                        spec.servicePorts().size(),
                                        spec.labels().keySet())),
                        ofPorts(spec).flatMap(labels -> placed(spec, "/", Labels.check(labels, true))))
                .flatMap(warnings -> warnings)
                .toList();
    }

    private static Stream<Warning> placed(RunSpec spec, String below, List<Labels.Mistake> mistakes) {
        return mistakes.stream()
                .map(one -> Warning.ineffective(
                        spec.id(), below + one.label(), one.of(spec.id().toString())));
    }

    private static Stream<Map<String, String>> ofPorts(RunSpec spec) {
        return spec.portRequests().stream().map(PortRequest::labels);
    }
}
