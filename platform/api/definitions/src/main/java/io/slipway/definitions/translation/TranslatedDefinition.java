package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.text.WrittenId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a definition in a file stands for. Pure.
 *
 * @param json as the API takes it, if it {@link #isTranslated}
 * @param release the policy for {@code deploy}, with its times in seconds; may be missing
 * @param origins for each value that the file does not have, the short field that it comes from
 */
public record TranslatedDefinition(
        Kind kind, Json written, Json json, Json release, List<Fault> faults, Map<FieldPath, FieldPath> origins) {
    static final String RELEASE = "release";

    /** Checks and translates it. */
    public static TranslatedDefinition of(Json written, Kind kind) {
        List<Fault> faults = new ArrayList<>();
        boolean isShortJob = ShortJob.isForm(written, kind);
        Draft draft =
                new Draft(new FieldCheck(faults).check(written, isShortJob ? ShortJob.SHAPE : kind.shape()), faults);
        FieldPath policy = FieldPath.ROOT.below(RELEASE);
        Json release = kind != Kind.JOB && draft.get(policy).isObject() ? draft.take(policy) : Json.MISSING;
        for (Member member : Member.of(written, kind)) {
            if (isShortJob) {
                new ShortJob(draft).translate(member);
            } else {
                new ShortForm(draft, member).translate();
            }
            FieldPath labels = member.path().below("labels");
            Labels.beyond(
                            ports(draft.get(member.path()), member.kind()),
                            draft.get(labels).fields().keySet())
                    .forEach(mistake -> faults.add(Fault.of(labels, mistake)));
        }
        if (kind == Kind.JOB) {
            new ShortJob(draft).translateIds();
        } else {
            emptyParts(written, FieldPath.ROOT, faults);
        }
        return new TranslatedDefinition(
                kind, written, draft.get(FieldPath.ROOT), release, List.copyOf(faults), draft.origins());
    }

    /** An empty variable must not turn an id into that of another app or group. */
    private static void emptyParts(Json json, FieldPath path, List<Fault> faults) {
        json.get("id")
                .text()
                .flatMap(WrittenId::emptyPart)
                .ifPresent(why -> faults.add(new Fault(path.below("id"), Fault.Type.INEFFECTIVE, why)));
        json.get("dependencies").texts().stream()
                .flatMap(id -> WrittenId.emptyPart(id).stream())
                .forEach(why -> faults.add(new Fault(path.below("dependencies"), Fault.Type.INEFFECTIVE, why)));
        for (String list : List.of("apps", "pods", "groups")) {
            List<Json> members = json.get(list).items();
            for (int i = 0; i < members.size(); i++) {
                emptyParts(members.get(i), path.below(list, i), faults);
            }
        }
    }

    private static int ports(Json json, Kind kind) {
        if (kind != Kind.APP) {
            return json.get("containers").items().stream()
                    .mapToInt(one -> one.get("endpoints").items().size())
                    .sum();
        }
        return Stream.of(
                        json.get("ports"),
                        json.get("portDefinitions"),
                        json.at("container", "portMappings"),
                        json.at("container", "docker", "portMappings"),
                        json.at("ipAddress", "discovery", "ports"))
                .filter(Json::isArray)
                .mapToInt(ports -> ports.items().size())
                .max()
                .orElse(1);
    }

    /** Its apps, pods or job. */
    public List<Member> members() {
        return Member.of(written, kind);
    }

    /** Whether {@link #json} is complete. */
    public boolean isTranslated() {
        return faults.stream().noneMatch(Fault::preventsTranslation);
    }

    /** Converts a path in {@link #json} to that in the file. */
    public String origin(String translated) {
        String run = "/" + ShortJob.RUN;
        String path = ShortJob.isForm(written, kind) && isWithin(translated, run)
                ? translated.substring(run.length())
                : translated;
        return origins.entrySet().stream()
                .filter(added -> isWithin(path, added.getKey().toString()))
                .map(added -> added.getValue().toString())
                .findFirst()
                .orElse(path);
    }

    /** Whether a path such as {@code /a(0)/b} is another one, or lies below it. */
    public static boolean isWithin(String path, String other) {
        return path.equals(other) || path.startsWith(other + "/") || path.startsWith(other + "(");
    }
}
