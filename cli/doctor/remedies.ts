/** The parts of remedies that depend on who runs the product: systemd, or a container engine. */
const SYSTEMD = {
  logs: "journalctl -u residents",
  backupLogs: "journalctl -u residents-backup",
  backUp: "sudo systemctl start residents-backup",
  backsUpNightly: "residents-backup.timer is enabled",
  startProxy: "start the proxy with its file from etc/",
};

const CONTAINER: typeof SYSTEMD = {
  logs: "the logs of the containers",
  backupLogs: "the log of the container backup",
  backUp: "residents backup, in the container backup",
  backsUpNightly: "this container runs",
  startProxy: "start the proxy",
};

/** The Dockerfile sets IN_CONTAINER. */
export const REMEDIES: typeof SYSTEMD = process.env.IN_CONTAINER ? CONTAINER : SYSTEMD;
