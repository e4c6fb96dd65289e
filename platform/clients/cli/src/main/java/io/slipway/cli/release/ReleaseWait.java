package io.slipway.cli.release;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Release;
import io.slipway.deploy.watch.JobProgress;
import io.slipway.deploy.watch.ReleaseProgress;
import io.slipway.deploy.watch.ReleaseWaiter;
import io.slipway.runtime.text.EscapedText;
import java.time.Duration;
import java.util.function.Predicate;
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

    private long answered;

    ReleaseWait(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release found = Releases.get(client(), id);
        ReleaseProgress progress = new ReleaseProgress();
        JobProgress jobs = new JobProgress(client());
        Predicate<Release> isDone = one -> {
            answered = context().clock().nanoTime();
            boolean done = one.hasEnded() || (untilHold && one.isHeld());
            jobs.news(one).forEach(line -> terminal().note(EscapedText.line(line)));
            if (!done) {
                progress.news(one).forEach(terminal()::note);
            }
            return done;
        };
        Release now = isDone.test(found)
                ? found
                : new ReleaseWaiter(context(), client(), terminal()::note)
                        .await(found.id(), isDone, any -> context().clock().nanoTime() - answered > OUTAGE.toNanos())
                        .orElseThrow(() -> new CommandException(
                                "release " + found.id() + " cannot be followed any more, but goes on in the cluster. "
                                        + Releases.follow(found)));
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
