# A machine for the docker provider: Debian with systemd as its first process, sshd and a JDK.
ARG BASE=debian:trixie
FROM ${BASE}
RUN for package in systemd-sysv openssh-server sudo iproute2 procps dbus openjdk-25-jre-headless; do \
      dpkg-query -W "$package" >/dev/null 2>&1 || missing="$missing $package"; \
    done; \
    if [ -n "${missing:-}" ]; then \
      apt-get update && apt-get install -y --no-install-recommends $missing && rm -rf /var/lib/apt/lists/*; \
    fi
# The key that Vagrant starts with; the Vagrantfile's own replaces it at once.
ARG KEY
RUN useradd --create-home --shell /bin/bash vagrant && \
    echo 'vagrant ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/vagrant && chmod 0440 /etc/sudoers.d/vagrant && \
    install -d -o vagrant -g vagrant -m 700 /home/vagrant/.ssh && \
    echo "$KEY" >/home/vagrant/.ssh/authorized_keys && chown vagrant: /home/vagrant/.ssh/authorized_keys && \
    touch /etc/fstab && rm -f /etc/ssh/ssh_host_* /etc/machine-id && \
    systemctl mask systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket \
      systemd-udev-trigger.service systemd-firstboot.service systemd-timesyncd.service systemd-networkd.service \
      getty.target console-getty.service
COPY boot /usr/local/sbin/boot
STOPSIGNAL SIGRTMIN+3
EXPOSE 22
CMD ["/usr/local/sbin/boot"]
