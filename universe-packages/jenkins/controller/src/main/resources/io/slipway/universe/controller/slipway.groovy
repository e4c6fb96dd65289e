// Slipway replaces this file at each start. Sets the administrator's credentials from the cluster's secrets.
import hudson.model.User
import hudson.security.FullControlOnceLoggedInAuthorizationStrategy
import hudson.security.HudsonPrivateSecurityRealm
import hudson.security.SecurityRealm
import jenkins.model.Jenkins
import jenkins.model.JenkinsLocationConfiguration
import jenkins.security.ApiTokenProperty

def path = System.getProperty('slipway.credentials')
def file = path == null ? null : new File(path)
if (file != null && file.exists()) {
    def given = new Properties()
    file.withInputStream { given.load(it) }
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
    tokens.tokenStore.tokenListSortedByName.findAll { it.name == 'slipway' }.each { tokens.revokeToken(it.uuid) }
    tokens.addFixedNewToken('slipway', given.token)
    user.save()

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
