/**
 * Returns the numbers of the pull requests that were merged into this branch since its last successful build; without
 * such a build, that of the last commit. It reads the subjects that GitHub and Gitea give to merges and squashes.
 *
 *   for (number in mergedPullRequests()) { slipwayRemovePreview path: "/shop/pr-${number}" }
 */
def call() {
    String log = 'git log --first-parent --format=%s '
    // A forced push may have dropped the earlier commit.
    String subjects = sh(label: 'merged pull requests', returnStdout: true,
            script: log + '"${GIT_PREVIOUS_SUCCESSFUL_COMMIT:-HEAD~}..HEAD" -- 2>/dev/null || ' + log + '-1')
    List forms = [/Merge pull request #(\d+) from .*/, /Merge pull request '.*' \(#(\d+)\) from .*/, /.* \(#(\d+)\)/]
    List numbers = []
    for (subject in subjects.tokenize('\n')) {
        for (form in forms) {
            if (subject.matches(form)) {
                numbers << subject.replaceFirst('^' + form + '$', '$1')
            }
        }
    }
    return numbers
}
