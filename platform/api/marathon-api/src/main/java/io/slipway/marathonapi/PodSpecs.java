package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads pods from requests and checks all rules. Has no side effects. */
public final class PodSpecs {
    private PodSpecs() {}

    /**
     * A pod as a request defines it.
     *
     * @param pod the caller must set its version
     * @param unknown unknown fields, which are ignored
     */
    public record Parsed(PodDefinition pod, List<UnknownField> unknown) {
        /** Copies the list. */
        public Parsed {
            unknown = List.copyOf(unknown);
        }
    }

    /**
     * Reads a whole definition.
     *
     * @param id the id in the path of the request, or null; the body must not contain another one
     * @throws ValidationFailure with everything that is wrong
     */
    public static Parsed read(JsonNode json, @Nullable PathId id) {
        Findings findings = new Findings();
        JsonFields fields = new JsonFields("Pod", json, "", findings);
        String given = id == null ? fields.required("id") : fields.text("id");
        PathId own = given == null ? id : PathId.parse(given).resolve(PathId.ROOT);
        if (own == null || (id != null && !own.equals(id))) {
            throw ValidationFailure.notValid("/id", "'" + id + "' does not match definition's id ('" + own + "')");
        }
        PodDefinition pod = PodReader.read(fields, own);
        fields.done();
        findings.check();
        List<ValidationFailure.Violation> violations = new java.util.ArrayList<>(findings.broken());
        violations.addAll(PodRules.check(pod));
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
        return new Parsed(pod, findings.unknown());
    }

    /** @throws ValidationFailure if the instances of a pod with persistent volumes would no longer fit their data */
    public static void checkChange(PodDefinition before, PodDefinition after) {
        List<ValidationFailure.Violation> violations = VolumeRules.checkChange("/volumes", before, after);
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
    }
}
