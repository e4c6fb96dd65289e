package io.slipway.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SlowTest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

@SlowTest
class FirstLoginTest {
    @Test
    void waitsForTheFirstSigningKey() {
        Deque<Runnable> work = new ArrayDeque<>();
        TestDoor door = new TestDoor(work::add);
        Runnable createKey = work.remove();
        String login = "{\"uid\":\"%s\",\"password\":\"%s\"}".formatted(TestDoor.ADMIN, TestDoor.PASSWORD);

        var answer = door.send(TestDoor.request("", "POST", "/acs/api/v1/auth/login", login));
        work.remove().run();
        door.time.settle();
        createKey.run();
        door.time.settle();

        assertThat(answer).isDone();
        assertThat(answer.join().status()).isEqualTo(200);
    }
}
