package hudson.security

import hudson.model.User

abstract class SecurityRealm {
    static final SecurityRealm NO_AUTHENTICATION = new Nobody()
}

class Nobody extends SecurityRealm {}

class HudsonPrivateSecurityRealm extends SecurityRealm {
    HudsonPrivateSecurityRealm(boolean signup, boolean captcha, Object support) { assert !signup }
    User createAccount(String id, String password) {
        User user = User.getById(id, true)
        user.password = password
        user
    }
}

class FullControlOnceLoggedInAuthorizationStrategy {
    boolean allowAnonymousRead = true
}
