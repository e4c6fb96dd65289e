package io.slipway.artifacts.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.maven.model.Activation;
import org.apache.maven.model.ActivationFile;
import org.apache.maven.model.ActivationOS;
import org.apache.maven.model.ActivationProperty;
import org.apache.maven.model.building.ModelProblemCollector;
import org.apache.maven.model.path.DefaultPathTranslator;
import org.apache.maven.model.path.ProfileActivationFilePathInterpolator;
import org.apache.maven.model.profile.DefaultProfileActivationContext;
import org.apache.maven.model.profile.DefaultProfileSelector;
import org.apache.maven.model.profile.activation.FileProfileActivator;
import org.apache.maven.model.profile.activation.JdkVersionProfileActivator;
import org.apache.maven.model.profile.activation.OperatingSystemProfileActivator;
import org.apache.maven.model.profile.activation.PropertyProfileActivator;
import org.apache.maven.settings.Profile;
import org.apache.maven.settings.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines the active profiles of Maven's settings with Maven's own rules: by name, by default, or by activation. */
final class ActiveProfiles {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveProfiles.class);

    private final Settings settings;
    private final Properties properties;

    ActiveProfiles(Settings settings, Properties properties) {
        this.settings = settings;
        this.properties = properties;
    }

    List<Profile> list() {
        DefaultProfileActivationContext context = new DefaultProfileActivationContext();
        context.setActiveProfileIds(settings.getActiveProfiles());
        context.setSystemProperties(properties);
        context.setProjectDirectory(new File(System.getProperty("user.dir")));
        List<org.apache.maven.model.Profile> all =
                settings.getProfiles().stream().map(ActiveProfiles::forModels).toList();
        ModelProblemCollector problems =
                problem -> LOG.warn("Maven settings: cannot read a profile: {}", problem.getMessage());
        List<String> active = new ArrayList<>();
        selector().getActiveProfiles(all, context, problems).forEach(profile -> active.add(profile.getId()));
        return settings.getProfiles().stream()
                .filter(profile -> active.contains(profile.getId()))
                .toList();
    }

    private static DefaultProfileSelector selector() {
        ProfileActivationFilePathInterpolator paths =
                new ProfileActivationFilePathInterpolator().setPathTranslator(new DefaultPathTranslator());
        return new DefaultProfileSelector()
                .addProfileActivator(new JdkVersionProfileActivator())
                .addProfileActivator(new OperatingSystemProfileActivator())
                .addProfileActivator(new PropertyProfileActivator())
                .addProfileActivator(new FileProfileActivator().setProfileActivationFilePathInterpolator(paths));
    }

    /** Copies only the id and the activation, for the classes that implement these rules for project files. */
    private static org.apache.maven.model.Profile forModels(Profile profile) {
        org.apache.maven.model.Profile same = new org.apache.maven.model.Profile();
        same.setId(profile.getId());
        org.apache.maven.settings.Activation given = profile.getActivation();
        if (given == null) {
            return same;
        }
        Activation activation = new Activation();
        activation.setActiveByDefault(given.isActiveByDefault());
        activation.setJdk(given.getJdk());
        if (given.getOs() != null) {
            ActivationOS os = new ActivationOS();
            os.setName(given.getOs().getName());
            os.setFamily(given.getOs().getFamily());
            os.setArch(given.getOs().getArch());
            os.setVersion(given.getOs().getVersion());
            activation.setOs(os);
        }
        if (given.getProperty() != null) {
            ActivationProperty property = new ActivationProperty();
            property.setName(given.getProperty().getName());
            property.setValue(given.getProperty().getValue());
            activation.setProperty(property);
        }
        if (given.getFile() != null) {
            ActivationFile file = new ActivationFile();
            file.setExists(given.getFile().getExists());
            file.setMissing(given.getFile().getMissing());
            activation.setFile(file);
        }
        same.setActivation(activation);
        return same;
    }
}
