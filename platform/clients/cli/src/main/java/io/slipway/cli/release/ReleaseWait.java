package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.Poller;
import io.slipway.client.ClientException;
import io.slipway.client.Release;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway release wait}. */
@Command(
        name = "wait",
        description = "Follows a release until it ends.",
        footer = {
            "%nExit codes: 0 live; 1 failed; 3 not live in time; 4 rolled back; 5 waits for a person (--until-hold).",
            "%nExamples:",
            "  slipway release wait /shop/cart",
            "  slipway release wait 97c1 --until-hold"
        })
final class ReleaseWait extends ApiCommand {
    @Parameters(paramLabel = "RELEASE", description = Releases.PARAMETER)
    private String id = "";

    /** A new leader is elected well within this time. */
    private static final Duration OUTAGE = Duration.ofMinutes(10);

    @Option(names = "--until-hold", description = "End with exit code 5 when the release waits for a person.")
    private boolean untilHold;

    ReleaseWait(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release now = Releases.get(client(), id);
        ReleaseProgress progress = new ReleaseProgress();
        JobProgress jobs = new JobProgress(client());
        Retry outage = context().retry(Poller.INTERVAL, OUTAGE);
        String release = now.id();
        while (!now.hasEnded() && !(untilHold && now.isHeld())) {
            jobs.news(now).forEach(line -> terminal().note(EscapedText.line(line)));
            progress.news(now).forEach(terminal()::note);
            context().pause().pause(Poller.INTERVAL);
            now = outage.call(
                    () -> client().releases().get(release),
                    e -> e instanceof ClientException failure
                            && (failure.code() != ClientException.Code.REFUSED || failure.status() >= 500));
        }
        jobs.news(now).forEach(line -> terminal().note(EscapedText.line(line)));
        if (json()) {
            terminal().json(now.json());
        }
        if (!now.state().equals(Release.LIVE)) {
            throw now.hasEnded() ? ReleaseProgress.failure(now) : ReleaseProgress.held(now);
        } else if (!json()) {
            terminal().line("Release " + now.id() + " is live.");
        }
    }
}
