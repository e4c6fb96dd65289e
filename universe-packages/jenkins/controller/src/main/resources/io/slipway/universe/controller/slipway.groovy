// Slipway replaces this file at each start. Sets the administrator's credentials from the cluster's secrets.
import hudson.model.User
import hudson.security.FullControlOnceLoggedInAuthorizationStrategy
import hudson.security.HudsonPrivateSecurityRealm
import hudson.security.SecurityRealm
import hudson.slaves.SlaveComputer
import java.util.logging.Filter
import java.util.logging.LogRecord
import java.util.logging.Logger
import jenkins.model.Jenkins
import jenkins.model.JenkinsLocationConfiguration
import jenkins.security.ApiTokenProperty

def path = System.getProperty('slipway.credentials')
def file = path == null ? null : new File(path)
if (file != null && file.exists()) {
    try {
        setUp(file)
    } catch (Throwable failure) {
        // Jenkins would only log it, and then look healthy with wrong credentials or without any login.
        failure.printStackTrace()
        System.err.println('cannot start the controller: setting up its administrator failed: ' + failure)
        Runtime.runtime.halt(1)
    }
}

// Initializes the class: only its own reference keeps the logger, and so the filter.
Class.forName(SlaveComputer.name, true, SlaveComputer.classLoader)
Logger.getLogger(SlaveComputer.name).setFilter(new PoolWarningFilter())

/** When the pool reads the secret of a node, Jenkins warns about an argument that its agents do not use. */
class PoolWarningFilter implements Filter {
    boolean isLoggable(LogRecord record) {
        String message = record.getMessage() ?: ''
        return !(message.startsWith('Agent "slipway-') && message.contains('"-jnlpUrl"'))
    }
}

void setUp(File file) {
    def given = new Properties()
    file.withReader('UTF-8') { given.load(it) }
    file.delete()

    def jenkins = Jenkins.get()
    if (jenkins.securityRealm.is(SecurityRealm.NO_AUTHENTICATION)) {
        // A new home without a login from configuration as code.
        jenkins.securityRealm = new HudsonPrivateSecurityRealm(false, false, null)
        def strategy = new FullControlOnceLoggedInAuthorizationStrategy()
        strategy.allowAnonymousRead = false
        jenkins.authorizationStrategy = strategy
        jenkins.numExecutors = 0 // builds run on the cluster's agents
        jenkins.save()
    }
    if (jenkins.securityRealm instanceof HudsonPrivateSecurityRealm) {
        jenkins.securityRealm.createAccount(given.user, given.password) // or changes its password
    }

    def user = User.getById(given.user, true)
    def tokens = user.getProperty(ApiTokenProperty)
    if (tokens == null) {
        tokens = new ApiTokenProperty()
        user.addProperty(tokens)
    }
    def earlier = tokens.tokenStore.tokenListSortedByName.findAll { it.name == 'slipway' }
    tokens.addFixedNewToken('slipway', given.token)
    earlier.each { tokens.revokeToken(it.uuid) }
    user.save()

    // Keeps a message that a user has set.
    if (jenkins.systemMessage ? jenkins.systemMessage.startsWith('[Slipway] ') : given.notice) {
        jenkins.systemMessage = given.notice ? '[Slipway] ' + given.notice : null
    }

    // Keeps a URL that a user has set in Jenkins, unless the package's option sets one.
    def location = JenkinsLocationConfiguration.get()
    def ours = new File(jenkins.rootDir, 'slipway.url')
    def asCode = System.getProperty('casc.jenkins.config') != null
    def written = ours.exists() ? ours.text == location.url : !asCode // earlier versions did not write this file
    def mayChange = given.chosen == 'true' || !location.url || written
    if (given.url && mayChange) {
        if (location.url != given.url) {
            location.url = given.url
            location.save()
        }
        ours.text = location.url
    }
}
