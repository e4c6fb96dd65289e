package io.slipway.cli.app;

import io.slipway.definitions.translation.Member;
import picocli.CommandLine.ITypeConverter;

/** Reads the id of a job, also in the form of an app's: {@code /bank/backup} is {@code bank.backup}. */
public final class JobId implements ITypeConverter<String> {
    public static String of(String typed) {
        return Member.jobId(typed);
    }

    @Override
    public String convert(String typed) {
        return of(typed);
    }
}
