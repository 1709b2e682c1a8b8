package org.corelink.node.gpu;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The errors that the driver reports (XID). What to do follows the immediate actions of NVIDIA's "Xid Catalog", in fewer words, as
 * public copies of November 2026 quote them. A number that is not listed is known to the driver only.
 */
public enum Xid {
    IDLE_TIMEOUT(8, "GPU stopped processing", Action.NONE),
    MISSING_ENGINE(11, "process used an engine that the GPU lacks", Action.NONE),
    GRAPHICS_ENGINE(13, "graphics engine exception", Action.NONE),
    ILLEGAL_NOTIFY(25, "invalid or illegal push buffer stream", Action.NONE),
    PAGE_FAULT(31, "GPU memory page fault", Action.NONE),
    PUSH_BUFFER(32, "invalid or corrupted push buffer stream", Action.NONE),
    FIRMWARE_METHOD(37, "driver firmware error", Action.NONE),
    FIRMWARE(38, "driver firmware error", Action.NONE),
    COPY_ENGINE(
            "copy engine exception",
            Action.NONE,
            39,
            40,
            41,
            70,
            71,
            72,
            75,
            76,
            77,
            85,
            126,
            127,
            128,
            129,
            130,
            131,
            132,
            133,
            134,
            135),
    STOPPED(43, "GPU stopped processing", Action.NONE),
    CONTEXT_SWITCH_FAULT(44, "graphics engine fault during context switch", Action.NONE),
    CLEANUP(45, "preemptive cleanup after earlier errors", Action.FOLLOWS),
    TIMEOUT(46, "GPU stopped processing", Action.RESET),
    DOUBLE_BIT(48, "double-bit ECC error", Action.RESET),
    POWER(54, "auxiliary power is not connected", Action.CABLES),
    SECURITY_ENGINE(60, "security engine exception", Action.NONE),
    CONTROLLER_WARNING(61, "internal microcontroller warning", Action.NONE),
    CONTROLLER_HALT(62, "internal microcontroller halt", Action.RESET),
    REMAPPED(63, "memory page retired or row remapped", Action.NONE),
    NOT_REMAPPED(64, "memory page could not be retired, or row not remapped", Action.RESET),
    FIRMWARE_ACCESS(66, "illegal access by driver", Action.NONE),
    FIRMWARE_CHECK(67, "illegal access by driver", Action.NONE),
    VIDEO_DECODER("video decoder exception", Action.NONE, 68, 83, 84, 88, 89, 96, 97, 98),
    CLASS_ERROR(69, "graphics engine class error", Action.NONE),
    NVLINK(74, "NVLink error", Action.LOG),
    VIRTUAL_GPU(78, "vGPU can't start", Action.DRIVER),
    OFF_THE_BUS(79, "GPU has fallen off the bus", Action.RESTART),
    PUSH_BUFFER_CHECKSUM(80, "corrupted data sent to the GPU", Action.NONE),
    JPEG_DECODER("JPEG decoder exception", Action.NONE, 82, 99, 100, 101, 102, 103, 104, 105),
    OPTICAL_FLOW("optical flow engine exception", Action.NONE, 86, 139),
    SINGLE_BIT(92, "high rate of single-bit ECC errors", Action.NONE),
    INFO_ROM(93, "InfoROM write limit exceeded", Action.NONE),
    CONTAINED(94, "contained ECC error", Action.PROGRAM),
    UNCONTAINED(95, "uncontained ECC error", Action.RESET),
    NVLINK_TRANSLATION(108, "NVLink address translation error", Action.NONE),
    CONTEXT_SWITCH(109, "context switch timeout", Action.LOG),
    SECURITY(110, "security fault", Action.RESET),
    GSP_TIMEOUT(119, "GSP RPC timeout", Action.RESET),
    GSP(120, "GSP error", Action.RESET),
    CHIP_LINK(121, "corrected C2C link error", Action.NONE),
    LINK_TRAINING(136, "NVLink training failed", Action.RESET),
    NVLINK_ACCESS(137, "NVLink access error", Action.NONE),
    ECC(140, "unrecovered ECC error", Action.RESET),
    FAST_PATH(141, "fast path error", Action.NONE),
    VIDEO_ENCODER(142, "video encoder exception", Action.VENDOR),
    INITIALIZATION(143, "GPU initialization failure", Action.RESET),
    NVLINK_SAW(144, "NVLink error (SAW)", Action.LOG),
    NVLINK_RLW(145, "NVLink error (RLW)", Action.LOG),
    NVLINK_TLW(146, "NVLink error (TLW)", Action.LOG),
    NVLINK_TREX(147, "NVLink error (TREX)", Action.NONE),
    NVLINK_CONTROL(148, "NVLink error (NVLPW_CTRL)", Action.NONE),
    NVLINK_NETIR(149, "NVLink error (NETIR)", Action.LOG),
    NVLINK_MSE(150, "NVLink error (MSE)", Action.RESET),
    KEY_ROTATION(151, "encryption key rotation error", Action.RESTART),
    RECOVERY_CHANGED(154, "the recommended action has changed", Action.FOLLOWS),
    NVLINK_SOFTWARE(155, "NVLink error found by software", Action.LOG),
    RETIREMENT(156, "a faulty resource must be retired", Action.RESET),
    RETIREMENT_FAILED(157, "a faulty resource could not be retired", Action.NONE),
    FATAL_TIMEOUT(158, "GPU fatal timeout", Action.RESET),
    COHERENT_LINK(159, "coherent CPU link error", Action.LOG),
    CHANNEL_RETIRED(160, "memory channel retired", Action.NONE),
    CHANNEL_NOT_RETIRED(161, "memory channel could not be retired", Action.NONE),
    PCIE_TIMEOUT(167, "PCIe fatal timeout", Action.LOG),
    REDUCED_MEMORY(168, "reduced memory capacity", Action.LOG),
    SECURITY_HALT(169, "security engine halt", Action.LOG),
    UNCORRECTABLE_DRAM(171, "uncorrectable memory error", Action.NONE),
    UNCORRECTABLE_SRAM(172, "uncorrectable SRAM error", Action.NONE);

    private static final Map<Integer, Xid> BY_NUMBER = Arrays.stream(values())
            .flatMap(each -> each.numbers.stream().map(number -> Map.entry(number, each)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final Set<Xid> OF_MEMORY =
            EnumSet.of(DOUBLE_BIT, NOT_REMAPPED, CONTAINED, UNCONTAINED, ECC, REDUCED_MEMORY);

    @SuppressWarnings("ImmutableEnumChecker") // An immutable list.
    private final List<Integer> numbers;

    private final String meaning;
    private final Action action;

    Xid(int number, String meaning, Action action) {
        this(meaning, action, number);
    }

    Xid(String meaning, Action action, Integer... numbers) {
        this.numbers = List.of(numbers);
        this.meaning = meaning;
        this.action = action;
    }

    /** What to do after an error. */
    public enum Action {
        /** It is an error of a program, or nothing has to be done now. */
        NONE,
        /** It only follows another error, which has the cause. */
        FOLLOWS,
        /** Start the program again. */
        PROGRAM,
        /** Reset the GPU. */
        RESET,
        /** It depends on details that only the log has. Drivers since 565 name the action there, as XID 154. */
        LOG,
        /** Restart the node. */
        RESTART,
        /** Update the driver. */
        DRIVER,
        /** Ask the vendor. */
        VENDOR,
        /** Check the power cables. */
        CABLES
    }

    /** What to do after this error. */
    public static Action actionOf(int number) {
        Xid known = BY_NUMBER.get(number);
        return known == null ? Action.NONE : known.action;
    }

    /** {@code "XID 31: GPU memory page fault"}; of a number that is not listed {@code "XID 7"}. */
    public static String inWords(int number) {
        Xid known = BY_NUMBER.get(number);
        return "XID " + number + (known == null ? "" : ": " + known.meaning);
    }

    /** {@code "GPU memory page fault"}; empty for a number that is not listed. */
    public static String meaning(int number) {
        Xid known = BY_NUMBER.get(number);
        return known == null ? "" : known.meaning;
    }

    /** Whether it is an error of the GPU's memory, which the ECC counter includes. */
    public static boolean isMemoryError(int number) {
        Xid known = BY_NUMBER.get(number);
        return known != null && OF_MEMORY.contains(known);
    }

    /** Whether it is no error of a program, so that an administrator must act. */
    public static boolean needsAdministrator(int number) {
        return actionOf(number) != Action.NONE && !onlyFollows(number);
    }

    /** Whether it only follows another error. */
    public static boolean onlyFollows(int number) {
        return actionOf(number) == Action.FOLLOWS;
    }
}
