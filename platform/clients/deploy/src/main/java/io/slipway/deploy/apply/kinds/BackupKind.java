package io.slipway.deploy.apply.kinds;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.SealingKey;
import io.slipway.client.Backups;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.validation.MasterRules;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The schedule of backups. */
final class BackupKind extends ObjectKind {
    private static final String CREDENTIALS = "s3CredentialsSecret";

    private final WriteOnly hidden;

    BackupKind(Cluster cluster) {
        super(ObjectType.BACKUPS, cluster);
        hidden = new WriteOnly(cluster, List.of(CREDENTIALS), List.of("s3Ca"));
    }

    @Override
    Map<String, Json> read() {
        Backups.Schedule schedule = client.backups().status().schedule().orElse(null);
        if (schedule == null) {
            return Map.of();
        }
        Json form = Json.object()
                .with("to", schedule.to())
                .with("key", schedule.key())
                .with("cron", schedule.cron())
                .with("keep", schedule.keep())
                .with("keepDays", schedule.keepDays())
                .with("readBack", schedule.readBack())
                .with("s3Endpoint", unlessEmpty(schedule.s3Endpoint()))
                .with("s3Region", unlessEmpty(schedule.s3Region()))
                .with("timezone", schedule.zone())
                .with("volumes", client.backups().data("/").volumesOn());
        return Map.of(ObjectType.SCHEDULE, hidden.present(ObjectType.BACKUPS.key(ObjectType.SCHEDULE), form));
    }

    @Override
    Json wanted(Declared object, Json present) {
        Optional<String> key = key(object).map(SealingKey::id);
        if (key.isEmpty() && present.isMissing()) {
            throw object.wrong("the first schedule needs its key; copy it to the path in 'keyFile', or create one"
                    + " with 'slipway backup schedule --to LOCATION --key-file FILE'");
        }
        if (key.isPresent() && !present.get("key").text(key.get()).equals(key.get())) {
            throw object.wrong("backups have the key " + present.get("key").text("") + ", but 'keyFile' has "
                    + key.get() + "; name the right file, or run 'slipway backup schedule --change-key'");
        }
        object.json().get("cron").text().flatMap(MasterRules::checkSeconds).ifPresent(readings -> {
            throw object.wrong("cron " + readings);
        });
        Json file = Defaults.added(object.json(), "DeclaredBackups");
        Json form = only(file, "cron", "timezone", "keep", "keepDays", "volumes", "s3Endpoint")
                .with("to", file.get("to").text("").replaceFirst("(?<=.)/+$", ""))
                .with("s3Region", orPresent(object, present, "s3Region"))
                .with("readBack", orPresent(object, present, "readBack"))
                .with("key", key.map(Json::of).orElse(present.get("key")));
        return hidden.wanted(object, form);
    }

    private static Optional<SealingKey> key(Declared object) {
        try {
            return object.json()
                    .get("keyFile")
                    .text()
                    .map(object::beside)
                    .filter(Files::exists)
                    .map(file -> BackupKey.read(file).sealing());
        } catch (BackupException e) {
            throw object.wrong(String.valueOf(e.getMessage()));
        }
    }

    @Override
    void write(Step step) {
        Json after = step.after();
        // The masters drop the key and the authority of S3 when the service changes.
        Step sent = step.changes("s3Endpoint") ? Step.between(step.object(), Json.MISSING, after) : step;
        Json set = only(after, "to", "cron", "keep", "keepDays", "readBack", "s3Endpoint", "s3Region");
        client.backups()
                .schedule(new Backups.ScheduleChange(
                        set.get("to").text(),
                        key(step.object()).map(SealingKey::hex),
                        set.get("cron").text(),
                        after.get("timezone").text(),
                        set.get("keep").number().map(BigDecimal::intValue),
                        set.get("keepDays").number().map(BigDecimal::intValue),
                        set.get("s3Endpoint").text(),
                        set.get("s3Region").text(),
                        hidden.sent(sent, CREDENTIALS).text(),
                        hidden.sent(sent, "s3Ca").text(),
                        set.get("readBack").text()));
        hidden.remember(step);
        if (step.changes("volumes")) {
            client.backups().coverVolumes(after.get("volumes").flag(false)).forEach(cluster::warn);
        }
    }

    @Override
    public List<String> mentions(Declared object) {
        return hidden.mentions(object);
    }

    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>(all());
        all.replaceAll((id, schedule) -> {
            cluster.warn("on another cluster, the schedule of backups needs its key in backup.key");
            return hidden.exported(schedule).with("key", Json.MISSING).with("keyFile", "backup.key");
        });
        return all;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.backups().switchOff();
    }

    /** Without backups, data is only one failure away from its loss. */
    @Override
    public boolean isData() {
        return true;
    }

    @Override
    public String path(String id, Json json) {
        return "/";
    }
}
