package io.slipway.deploy;

import io.slipway.client.Capacity;
import io.slipway.client.ReleasePlan;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a release would do.
 *
 * @param changes for each app and pod, as the masters have planned them
 * @param differences a line for each app, pod and job, without values that may be passwords
 * @param files the changed lines of config files
 * @param forecast empty if the cluster cannot tell whether it fits
 */
public record ReleasePreview(
        List<String> apps,
        List<ReleasePlan.AppChange> changes,
        List<String> differences,
        List<String> files,
        List<String> steps,
        Optional<Capacity.Forecast> forecast,
        List<String> warnings)
        implements Event.Result {
    @Override
    public String text() {
        List<String> lines =
                new ArrayList<>(differences.stream().map(EscapedText::line).toList());
        lines.addAll(files);
        lines.addAll(warnings);
        for (int i = 0; i < steps.size(); i++) {
            lines.add("step " + (i + 1) + ": " + steps.get(i));
        }
        forecast.ifPresent(known -> known.workloads().forEach(fit -> lines.addAll(fit.lines())));
        lines.add("Nothing was changed: this was a dry run.");
        return String.join("\n", lines);
    }

    @Override
    public Json json() {
        return Json.object()
                .with("apps", Json.texts(apps))
                .with("differences", Json.texts(differences))
                .with("files", Json.texts(files))
                .with("steps", Json.texts(steps))
                .with("placement", forecast.map(Capacity.Forecast::json).orElse(Json.NULL))
                .with("warnings", Json.texts(warnings));
    }
}
