"""The activities for Chaos Toolkit, called as it calls them: with keywords, for a result that is JSON."""

import json
from pathlib import Path

import pytest

import kubeproof as kp
from kubeproof import chaostoolkit


def experiment(folder: Path, fault: dict[str, object]) -> str:
    path = folder / "own.yaml"
    path.write_text(json.dumps({
        "apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "own"},
        "spec": {"cluster": {"members": 1, "nodes": 0}, "steadyState": [{"name": "it answers", "path": "/readyz"}],
                 "faults": [fault]}}))
    return str(path)


def test_returns_the_result_of_an_experiment_that_passes(tmp_path: Path) -> None:
    path = experiment(tmp_path, {"fault": "kill", "target": "scheduler"})
    result = chaostoolkit.run_experiment(experiment=path, seed=7, output=str(tmp_path / "out"))
    assert (result["outcome"], int(result["seed"])) == ("pass", 7)
    assert (tmp_path / "out" / "report.html").exists()
    assert chaostoolkit.experiment_passes(experiment=path) is True
    assert "chosen among: scheduler-0" in chaostoolkit.plan_experiment(experiment=path)


def test_a_failure_fails_the_action_and_is_false_for_the_probe(tmp_path: Path) -> None:
    path = experiment(tmp_path, {"fault": "kill", "target": "apiserver"})
    with pytest.raises(kp.Error, match="own.yaml failed: it answers"):
        chaostoolkit.run_experiment(experiment=path)
    assert chaostoolkit.experiment_passes(experiment=path) is False


def test_no_verdict_is_an_error_also_beside_an_earlier_result(tmp_path: Path) -> None:
    output = str(tmp_path / "out")
    with pytest.raises(kp.Error, match="has no verdict: .*there are no pods"):
        chaostoolkit.experiment_passes(experiment=experiment(tmp_path, {"fault": "delete-pods"}), output=output)
    with pytest.raises(kp.Error, match='no file "nothing"'):
        chaostoolkit.experiment_passes(experiment="nothing", output=output)
    with pytest.raises(kp.Error, match="--allow-disruptive"):
        chaostoolkit.run_experiment(experiment="pod-loss", kubeconfig=str(tmp_path / "none"))
    with pytest.raises(kp.Error, match="none"):
        chaostoolkit.clean(kubeconfig=str(tmp_path / "none"))
