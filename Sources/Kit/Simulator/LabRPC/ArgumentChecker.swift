/// Ends a run whose test passes an invalid value to the network.
package protocol ArgumentChecker: AnyObject {
    func check(machines: [Int], in call: StaticString)
    func check(probability: Double, in call: StaticString)
    func check(_ isValid: Bool, _ problem: @autoclosure () -> String, in call: StaticString)
}
