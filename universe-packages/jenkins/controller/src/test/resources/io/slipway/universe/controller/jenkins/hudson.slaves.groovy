package hudson.slaves

import java.util.logging.Logger

class SlaveComputer {
    static final Logger LOGGER = Logger.getLogger(SlaveComputer.name)
}
