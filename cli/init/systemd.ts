/** Renders the systemd units for the Residents service and its nightly backup. */
import type { InitPlan } from "./plan.ts";

const quote = (words: readonly string[]): string =>
  words.map((word) => `"${word}"`).join(" ");

/**
 * Returns the `[Service]` settings that both units share. The hardening option MemoryDenyWriteExecute is left out,
 * because V8 and Erlang compile code at run time.
 */
const renderCommonSettings = (
  plan: InitPlan,
  ...writablePaths: string[]
): string => `User=${plan.user}
WorkingDirectory=${plan.folder}
Environment="PATH=${plan.path}"
# The command stops its own processes, in the right order.
KillMode=mixed
# MongoDB keeps a file open for each collection and index.
LimitNOFILE=64000
UMask=0077
NoNewPrivileges=true
PrivateTmp=true
PrivateDevices=true
ProtectSystem=strict
ReadWritePaths=${quote([plan.folder, plan.dataDir, ...writablePaths])}`;

export const renderService = (plan: InitPlan): string => `[Unit]
Description=Residents
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
SyslogIdentifier=residents
${plan.build ? `ExecStartPre=${quote(plan.build)}\n` : ""}ExecStart=${quote([...plan.command, "start"])}
Restart=always
RestartSec=10
# A process that the kernel has killed is restarted alone.
OOMPolicy=continue
${renderCommonSettings(plan)}

[Install]
WantedBy=multi-user.target
`;

export const renderBackupService = (plan: InitPlan): string => `[Unit]
Description=Backup of Residents
After=residents.service
StartLimitIntervalSec=12h
StartLimitBurst=10

[Service]
Type=oneshot
SyslogIdentifier=residents-backup
ExecStart=${quote([...plan.command, "backup", "--to", plan.backups, "--keep", String(plan.keep)])}
TimeoutStartSec=6h
# After a boot, the servers may still be starting.
Restart=on-failure
RestartSec=10min
Nice=10
${renderCommonSettings(plan, plan.backups)}
`;

export const BACKUP_TIMER = `[Unit]
Description=Nightly backup of Residents

[Timer]
OnCalendar=04:15
RandomizedDelaySec=15min
Persistent=true

[Install]
WantedBy=timers.target
`;
