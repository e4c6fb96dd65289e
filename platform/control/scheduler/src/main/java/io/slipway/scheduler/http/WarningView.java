package io.slipway.scheduler.http;

import io.slipway.runtime.codes.Warning;
import java.util.List;
import java.util.stream.Stream;

/** A {@link Warning} in the API. */
record WarningView(String code, String message, String app, String subject) {
    static List<WarningView> of(List<Warning> ofFields, List<Warning> ofRelease) {
        return Stream.concat(ofFields.stream(), ofRelease.stream())
                .map(one -> new WarningView(one.code().text(), one.message(), one.app(), one.subject()))
                .toList();
    }
}
