package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The topology and the model of a VM's processors. */
record Processors(int sockets, int cores, int online, Model model) {
    private static final int MAXIMUM = 255;

    /** The levels of the x86-64 psABI, which QEMU has no models for. */
    private static final String V2 = "cx16 lahf-lm popcnt pni sse4.1 sse4.2 ssse3";

    private static final String V3 = V2 + " aes avx avx2 bmi1 bmi2 f16c fma abm movbe xsave";
    private static final Map<String, String> LEVELS = Map.of(
            "x86-64-v2",
            V2,
            "x86-64-v2-AES",
            V2 + " aes",
            "x86-64-v3",
            V3,
            "x86-64-v4",
            V3 + " avx512f avx512bw avx512cd avx512dq avx512vl");

    private static final List<String> FLAGS = List.of(
            "aes", "amd-no-ssb", "amd-ssbd", "ibpb", "md-clear", "pcid", "pdpe1gb", "spec-ctrl", "ssbd", "virt-ssbd");

    record Model(Optional<String> name, List<String> flags, boolean hidden) {}

    static Processors read(Settings settings) {
        int sockets = settings.number("sockets", 1, MAXIMUM, settings.number("smp", 1, MAXIMUM, 1));
        int cores = settings.number("cores", 1, MAXIMUM, 1);
        if (sockets * cores > MAXIMUM) {
            settings.refuse("cores", "sockets times cores must be at most " + MAXIMUM);
        }
        settings.ignoreIf("vcpus", "0");
        return new Processors(
                sockets,
                cores,
                settings.number("vcpus", 1, sockets * cores, sockets * cores),
                settings.read("cpu", Processors::model).orElse(new Model(Optional.empty(), List.of(), false)));
    }

    private static Model model(String text) throws InvalidSetting {
        var fields = new Fields(text, "cputype");
        var name = fields.matching("cputype", "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}", "the name of a CPU model");
        if (name.orElse("").startsWith("custom-")) {
            throw new InvalidSetting("custom CPU models are not supported; use a built-in model");
        }
        var flags = new ArrayList<String>();
        for (var flag : fields.text("flags").map(list -> list.split(";", -1)).orElse(new String[0])) {
            Fields.matching("a flag", flag, "[+-].+", "+NAME or -NAME");
            Fields.oneOf("the flag", flag.substring(1), FLAGS);
            flags.add(flag);
        }
        boolean hidden = fields.flag("hidden", false);
        fields.finish();
        return new Model(name, flags, hidden);
    }

    Option topology() {
        return new Option("")
                .with("cpus", online)
                .with("sockets", sockets)
                .with("cores", cores)
                .with("maxcpus", sockets * cores);
    }

    Option armCpu() {
        return new Option(
                model.name().map(name -> name.equals("host") ? "max" : name).orElse("cortex-a57"));
    }

    Option cpu(boolean kvm, List<String> enlightenments) {
        var name = model.name().orElse(kvm ? "kvm64" : "qemu64");
        var cpu = new Option(LEVELS.containsKey(name) ? "qemu64" : name.equals("host") && !kvm ? "max" : name);
        if (LEVELS.containsKey(name)) {
            List.of(LEVELS.get(name).split(" ", -1)).forEach(feature -> cpu.with(feature, true));
        }
        cpu.withIf(name.equals("kvm64"), "lahf-lm", true);
        model.flags().forEach(flag -> cpu.with(flag.substring(1), flag.startsWith("+")));
        // A feature that is dropped silently would crash the guest after a migration.
        cpu.withIf(kvm && !name.matches("host|max"), "enforce", true).withIf(kvm && model.hidden(), "kvm", false);
        if (kvm) {
            enlightenments.forEach(feature -> cpu.with("hv-" + feature, feature.equals("spinlocks") ? "0x1fff" : "on"));
        }
        return cpu;
    }
}
