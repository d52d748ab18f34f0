/** The units of the service and of its nightly backup. Pure. */
import type { Plan } from "./plan.ts";

const quote = (words: readonly string[]): string =>
  words.map((word) => `"${word}"`).join(" ");

/** Without MemoryDenyWriteExecute, because V8 and Erlang compile at run time. */
const renderContext = (plan: Plan, ...writable: string[]): string => `User=${plan.user}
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
ReadWritePaths=${quote([plan.folder, plan.dataDir, ...writable])}`;

export const renderService = (plan: Plan): string => `[Unit]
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
${renderContext(plan)}

[Install]
WantedBy=multi-user.target
`;

export const renderBackupService = (plan: Plan): string => `[Unit]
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
${renderContext(plan, plan.backups)}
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
