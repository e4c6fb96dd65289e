package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Backups;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredScheduleTest {
    /** The backup has the key old:key for s3://b/prod. A plus stands before a session token. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3://b/prod | new:key   | old:key new:key   | new:key   | now reaches s3://b/prod
            ''          | new:key   | new:key           | new:key   | now reaches s3://b/prod
            /mnt/copy   | new:key   | new:key           | new:key   | now reaches s3://b/prod
            s3://b/prod | read:only | old:key           | old:key   | keeps its access to S3, which works
            s3://b/prod | read:only | new:key           | old:key   | run: slipway backup schedule --s3-endpoint
            s3://b/prod | new:key+t | old:key new:key+t | old:key   | the given one is temporary
            s3://b/prod | new:key+t | new:key+t         | new:key+t | now reaches s3://b/prod
            s3://b/copy | new:key   | old:key new:key   | old:key   |
            s3://b/copy | new:key   | new:key           | old:key   | run: slipway backup schedule --to s3://b/copy
            ''          |           | old:key           | old:key   |
            ''          |           | new:key           | old:key   | cannot use the backups in s3://b/prod
            """)
    void theScheduleEndsWithAKeyThatWorksOrAWarning(String from, String given, String valid, String kept, String note) {
        ScriptedMaster master = new ScriptedMaster();
        master.backupsTo = "s3://b/prod";
        master.validKeys = List.of(valid.replace('+', '\n').split(" "));
        var options = Json.object()
                .with("s3Credentials", given == null ? Json.MISSING : Json.of(given.replace('+', '\n')))
                .as(Backups.ScheduleChange.class);

        List<String> notes = new RestoredSchedule(from, options)
                .update(master.at(HostSpec.of("m1", Role.MASTER)).backups());

        assertThat(master.s3Key).isEqualTo(kept.replace('+', '\n'));
        assertThat(notes).hasSize(note == null ? 0 : 1).allMatch(one -> one.contains(note));
    }
}
