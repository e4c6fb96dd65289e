package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.definition.ClusterCheck;
import io.slipway.cli.definition.Fault;
import io.slipway.cli.definition.Kind;
import io.slipway.cli.definition.Misspellings;
import io.slipway.cli.definition.Reading;
import io.slipway.cli.terminal.Format;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Turns a file into what a command sends, or refuses it with exit code 2. Without {@code strict} it refuses only a
 * short form that cannot be translated, and a misspelling that would drop a value; the cluster warns of the rest.
 */
public record Intake(Context context, SlipwayClient client, boolean strict) {
    /** For something new. */
    public Definition adding(Definition file, Kind kind) {
        return withoutRelease(file, checked(file, Reading.of(file.json(), kind), List.of()));
    }

    /** For {@code deploy}. */
    public Reading releasing(Definition file) {
        Reading reading = Reading.of(file.json(), Kind.of(file.json()));
        return checked(file, reading, Misspellings.dropping(reading, new ClusterCheck(client)::running, false));
    }

    /** For an update of what has this id. That of an app replaces only the fields that the file has. */
    public Definition updating(Definition file, Kind kind, String id) {
        Reading reading = Reading.of(file.json(), kind);
        boolean partial = kind == Kind.APP;
        if (partial && !reading.origins().isEmpty()) {
            // "image" would replace the container with its volumes, and "hosts" all labels.
            String path = reading.origins().values().iterator().next().toString();
            throw CommandException.usage(file.places().apply(path) + ": " + EscapedText.line(path)
                    + ": the short form is for whole definitions; use 'slipway deploy -f'.");
        }
        List<Fault> dropping = Misspellings.dropping(
                Reading.of(file.json().with("id", id), kind), new ClusterCheck(client)::running, partial);
        return withoutRelease(file, checked(file, reading, dropping));
    }

    private Reading checked(Definition file, Reading reading, List<Fault> dropping) {
        List<Fault> faults = new ArrayList<>(dropping);
        if (strict || !reading.isTranslated()) {
            // Arguments and options can provide what is missing.
            reading.faults().stream()
                    .filter(fault -> fault.type() != Fault.Type.MISSING
                            && dropping.stream().noneMatch(one -> one.path().equals(fault.path())))
                    .forEach(faults::add);
        }
        if (strict) {
            faults.addAll(new ClusterCheck(client).faults(reading));
        }
        if (!faults.isEmpty()) {
            throw CommandException.usage(faults.stream()
                    .map(fault -> "\n  "
                            + file.places().apply(reading.origin(fault.path().toString())) + ": " + fault.inWords())
                    .collect(Collectors.joining(
                            "",
                            "the definition has " + Format.count(faults.size(), "error") + ", and nothing was changed:",
                            "")));
        }
        return reading;
    }

    private Definition withoutRelease(Definition file, Reading reading) {
        if (!reading.release().isMissing()) {
            String text = file.places().apply("/release") + ": /release is only used by 'slipway deploy'.";
            if (strict) {
                throw CommandException.usage(text);
            }
            context.terminal().note("slipway: warning: " + text);
        }
        return file.as(reading);
    }
}
