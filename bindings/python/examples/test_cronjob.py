"""A weekly backup runs at 3:00 in Berlin all year, which is an hour earlier in UTC during the summer."""

from collections import Counter

import kubeproof as kp

BACKUP = """
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: 0 3 * * MON
  timeZone: Europe/Berlin
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: IMAGE, args: [exit, "0"]}]}}}
"""


def test_a_year_of_backups() -> None:
    with kp.simulate(nodes=1, members=1) as cluster:
        cluster.apply(BACKUP.replace("IMAGE", cluster.image))
        hours: Counter[str] = Counter()
        for _ in range(52):
            cluster.skip_time(7 * 24 * 3600)
            began = cluster.date.strftime("%Y-%m-%d")
            backup = cluster.wait_for("cronjob", "backup", lambda it: it.at("status.lastSuccessfulTime", "") > began)
            hours[backup.at("status.lastScheduleTime")[11:]] += 1
        assert hours == {"02:00:00Z": 22, "01:00:00Z": 30}
