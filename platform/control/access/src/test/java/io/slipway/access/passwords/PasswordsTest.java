package io.slipway.access.passwords;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.users.AuthError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordsTest {
    private final Passwords passwords = new Passwords(4);

    @Test
    void onlyThePasswordItselfMatchesItsHash() {
        String hash = passwords.hash("correct horse");

        assertThat(Passwords.isHash(hash)).isTrue();
        assertThat(passwords.matches("correct horse", hash)).isTrue();
        assertThat(passwords.matches("correct horsf", hash)).isFalse();
        assertThat(passwords.matches("", hash)).isFalse();
        assertThat(passwords.hash("correct horse")).as("salted").isNotEqualTo(hash);
    }

    @Test
    void nothingMatchesTheHashOfAUserWithoutAPassword() {
        assertThat(passwords.matches("", "")).isFalse();
        assertThat(passwords.matches("no password at all", "")).isFalse();
    }

    @Test
    void aPasswordLongerThanBcryptReadsDoesNotMatchItsBeginning() {
        String longest = "x".repeat(Passwords.BYTES_MAX);

        assertThat(passwords.matches(longest, passwords.hash(longest))).isTrue();
        assertThat(passwords.matches(longest + "y", passwords.hash(longest))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"x, 7, false", "x, 8, true", "x, 72, true", "x, 73, false", "ü, 36, true", "ü, 37, false"})
    void aPasswordHas8To72Bytes(String letter, int times, boolean allowed) {
        String password = letter.repeat(times);
        if (allowed) {
            assertThatCode(() -> Passwords.check(password)).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> Passwords.check(password)).isInstanceOf(AuthError.class);
            assertThatThrownBy(() -> passwords.hash(password)).isInstanceOf(AuthError.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "$2a$04$, 53, true",
        "$2y$15$, 53, true",
        "$2a$03$, 53, false",
        "$2a$16$, 53, false",
        "$2a$10$, 52, false",
        "$1a$10$, 53, false"
    })
    void aHashIsBcryptWithACostThatEnds(String begin, int length, boolean allowed) {
        assertThat(Passwords.isHash(begin + "a".repeat(length))).isEqualTo(allowed);
    }
}
